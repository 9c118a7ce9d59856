/**
 * Wraps a mapping's query in the two statements that run at a site: its sums and its rows. Their text depends on the
 * mapping alone, so that a customer can sign it. The period, the grouping and the filters are bound parameters.
 */
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import {
  type Binding,
  biLimits,
  type Engine,
  type ErpMetricId,
  type MappingFile,
  metricOf,
} from '../rules.ts';
import { throughLastDay, withParameters } from './sql-text.ts';

/**
 * `names` are the parameters in the order in which they are bound. `literal` is the probe without `throughLastDay`,
 * which older signed check sets hold.
 */
export type Statement = Pick<SiteCheck, 'id' | 'probe'> & { names: string[]; literal: SiteCheck['probe'] };

type Dialect = {
  /** `facts.day` as a date at the site. */
  day: string;
  month: (day: string) => string;
  isMonthEnd: (day: string) => string;
  label: (column: string) => string;
  decimal: string;
  types: Record<string, string>;
};

const dates = { from: 'date', to: 'date', today: 'date' };

const dialects: Record<Engine, Dialect> = {
  postgresql: {
    // A plain cast would take a timestamptz's date in the session's time zone.
    day: `CASE WHEN pg_typeof(facts.day) = 'timestamptz'::regtype THEN CAST(CAST(facts.day AS timestamptz) AT TIME ZONE :time_zone AS date) ELSE CAST(facts.day AS date) END`,
    month: (day) => `to_char(CAST(${day} AS timestamp), 'YYYY-MM')`,
    isMonthEnd: (day) => `EXTRACT(DAY FROM ${day} + 1) = 1`,
    label: (column) => `COALESCE(CAST(${column} AS text), '')`,
    decimal: 'numeric',
    types: { ...dates, near_expiry_days: 'integer' },
  },
  mysql: {
    day: 'DATE(facts.day)',
    month: (day) => `CONVERT(DATE_FORMAT(${day}, '%Y-%m') USING utf8mb4) COLLATE utf8mb4_bin`,
    isMonthEnd: (day) => `${day} = LAST_DAY(${day})`,
    // One collation for columns of any character set.
    label: (column) => `CONVERT(COALESCE(${column}, '') USING utf8mb4) COLLATE utf8mb4_bin`,
    decimal: 'DECIMAL(55, 12)',
    types: { ...dates, near_expiry_days: 'SIGNED' },
  },
};

const bound = (sql: string, engine: Engine): { query: string; names: string[] } => {
  const names: string[] = [];
  const query = withParameters(sql, engine, (name) => {
    const type = dialects[engine].types[name];
    if (engine === 'mysql' || !names.includes(name)) names.push(name);
    if (engine === 'mysql') return type ? `CAST(? AS ${type})` : '?';
    return `CAST($${names.indexOf(name) + 1} AS ${type ?? 'text'})`;
  });
  return { query, names };
};

/** The columns that a metric's query must return. */
export const columnsOf = (id: ErpMetricId, { dimensions }: Pick<Binding, 'dimensions'>): string[] => {
  const { apart } = metricOf(id);
  return ['day', 'numerator', 'denominator', ...(apart ? [apart] : []), ...dimensions];
};

const incomplete = (day: string): string =>
  `(${day} IS NULL OR facts.numerator IS NULL OR facts.denominator IS NULL)`;

export type Statements = Record<'sums' | 'rows' | 'sample', Statement>;

const build = ({ engine, timeoutSeconds }: MappingFile, id: ErpMetricId, binding: Binding): Statements => {
  const { day, month, isMonthEnd, label, decimal } = dialects[engine];
  const { asOf, apart, formula, unit, better } = metricOf(id);
  const source = `FROM (\n${withParameters(binding.sql, engine, (name) => `:${name}`)}\n) facts`;
  // A filter is bound as `=value`, and as an empty string if there is none.
  const filters = binding.dimensions.map(
    (name) => ` AND :${name} IN ('', CONCAT('=', ${label(`facts.${name}`)}))`,
  );
  const selected = `${source}\nWHERE (${day} IS NULL OR ${day} BETWEEN :from AND :to)${filters.join('')}`;
  const isSnapshot = `(${isMonthEnd(day)} OR ${day} = :to)`;
  const sum = (column: string, condition = ''): string =>
    `SUM(CASE WHEN NOT ${incomplete(day)}${condition} THEN CAST(facts.${column} AS ${decimal}) END)`;
  const labels = binding.dimensions.map((name) => ` WHEN '${name}' THEN ${label(`facts.${name}`)}`);
  const sums = [
    `CASE :by WHEN 'month' THEN ${month(day)}${labels.join('')} END AS group_label`,
    `${formula === 'rolled' && binding.dimensions.includes('step') ? label('facts.step') : "''"} AS step_label`,
    `${sum('numerator')} AS numerators`,
    `${sum('denominator', formula === 'turns' ? ` AND ${isSnapshot}` : '')} AS denominators`,
    `${apart ? sum(apart) : 'NULL'} AS aparts`,
    `SUM(CASE WHEN ${incomplete(day)} THEN 1 ELSE 0 END) AS skipped`,
  ];
  const miss =
    unit === 'percent' && better === 'higher' ? 'facts.denominator - facts.numerator' : 'facts.numerator';
  const statement = (kind: keyof Statements, sql: string, maxRows: number): Statement => {
    const { query, names } = bound(sql, engine);
    const probe = { how: 'sql', query, maxRows, timeoutMs: timeoutSeconds * 1_000 } as const;
    const inclusive = sql.split(source).join(throughLastDay(source, engine));
    return {
      id: `bi/${id}/${kind}`,
      probe: { ...probe, query: bound(inclusive, engine).query },
      literal: probe,
      names,
    };
  };
  return {
    sums: statement(
      'sums',
      `SELECT ${sums.join(',\n  ')}\n${selected}${asOf ? ` AND (${day} IS NULL OR ${isSnapshot})` : ''}\nGROUP BY 1, 2`,
      biLimits.groups,
    ),
    rows: statement(
      'rows',
      `SELECT facts.*\n${selected}\nORDER BY ${incomplete(day)} DESC, ${miss} DESC, facts.day DESC`,
      biLimits.rows,
    ),
    sample: statement('sample', `SELECT facts.*\n${source}`, 200),
  };
};

/** Building a dashboard's statements takes about as long as running them. */
const built = new Map<string, Statements>();

/** Returns undefined for a metric that the mapping does not bind. */
export const statementsOf = (file: MappingFile, id: ErpMetricId): Statements | undefined => {
  const binding = file.metrics[id];
  if (!binding) return undefined;
  const key = [file.engine, file.timeoutSeconds, id, binding.dimensions, binding.sql].join('\n');
  const statements = built.get(key) ?? build(file, id, binding);
  if (built.size >= 500) built.clear();
  built.set(key, statements);
  return statements;
};
