/** A plan proposed from two schemas, for its author to finish. */
import { backFindings } from '../check/back.ts';
import { columnOf, isComputed, sameSet, tableOf, uniqueKeys } from '../check/find.ts';
import { orderOf } from '../check/order.ts';
import { isKeyless } from '../plan/keyless.ts';
import type { ColumnPlan, ConnectionName, Encoding, Plan, TablePlan } from '../plan/rules.ts';
import type { SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { guessColumn } from './guess.ts';
import { keyPair, referencePairs } from './keys.ts';
import { columnPrefix, type Guessed, matchNames, tablePrefix } from './names.ts';
import { type Notes, renderDraft } from './render.ts';

export type DraftOptions = {
  /** Default: `migration`. */
  name?: string;
  /** Default: `site`, to be replaced. */
  site?: string;
  /** Default: `secret:SOURCE` and `secret:TARGET`. */
  source?: { connection?: ConnectionName; schema?: string; encoding?: Encoding };
  target?: { connection?: ConnectionName; schema?: string };
  /** Zone of times that carry none. Default: `Asia/Shanghai`. */
  timeZone?: string;
  /** The source's table by the target's, where no name says it; both exist. */
  pairs?: ReadonlyMap<string, string>;
};

export type Draft = {
  /** `tables` is empty where nothing fits: then the text is no plan yet. */
  plan: Plan;
  /** YAML with comments: what was guessed, what is open. */
  text: string;
};

type Sides = { source: SchemaInfo; target: SchemaInfo; zone: string };
type DraftTable = { table: TablePlan; notes: Map<number, string[]>; open: string[]; head?: string };

const listed = (names: readonly string[]): string => names.join(', ');

const notNullKeys = (table: TableInfo): string[][] =>
  uniqueKeys(table).filter((key) =>
    key.every((name) => table.columns.some((column) => column.name === name && !column.nullable)),
  );

/**
 * The target's rows are recognised by what is written of them: its own numbers are nobody's key but its own. They go without
 * a key where it has none, or only such numbers for rows that had none before.
 */
const keysOf = (
  from: TableInfo,
  to: TableInfo,
  mapped: ReadonlySet<string>,
): Pick<TablePlan, 'key' | 'upsertKey'> => {
  const key = from.primaryKey.length === 0 ? notNullKeys(from)[0] : undefined;
  const late = (one: string[]) => to.deferrable?.some((key) => sameSet(key, one)) === true;
  const written = notNullKeys(to).find((one) => one.every((name) => mapped.has(name)) && !late(one));
  const isUnnamed = notNullKeys(from).length === 0;
  const isOwn = (name: string) => isUnnamed && !mapped.has(name) && columnOf(to, name)?.hasDefault === true;
  const none = notNullKeys(to).every((one) => one.some(isOwn)) ? [] : undefined;
  const upsertKey = written === to.primaryKey ? undefined : (written ?? none);
  return { ...(key ? { key } : {}), ...(upsertKey ? { upsertKey } : {}) };
};

const planName = (name: string, taken: ReadonlySet<string>): string => {
  const base =
    name
      .replaceAll(/[^\p{L}\p{N}._-]/gu, '-')
      .replace(/^[._-]+/, '')
      .slice(0, 50) || 'table';
  let free = base;
  for (let n = 2; taken.has(free); n += 1) free = `${base}-${n}`;
  return free;
};

const guesses: Record<Guessed | 'key' | 'reference', string> = {
  end: 'matched by the end of its name alone: is it this one?',
  meaning: 'matched by what its name means: is it this one?',
  key: 'matched because each is the key of its table: is it this one?',
  reference: 'matched because both refer to the same table: is it this one?',
};

const draftTable = (
  from: TableInfo,
  to: TableInfo,
  { name, tables }: { name: string; tables: ReadonlyMap<string, string> },
  { source, zone }: Sides,
): DraftTable => {
  const names = (table: TableInfo) => table.columns.map((column) => column.name);
  const side = (table: TableInfo) => ({
    names: names(table),
    prefix: columnPrefix(names(table), table.name),
    own: table.name,
  });
  const { pairs: named, loose, unclear } = matchNames(side(from), side(to));
  const keys = keyPair(from, to, named);
  const known = new Map([...named, ...keys]);
  const references = referencePairs(from, to, { columns: known, tables });
  const pairs = new Map([...known, ...references]);
  const guessed = new Map<string, keyof typeof guesses>([
    ...loose,
    ...keys.map(([column]) => [column, 'key'] as const),
    ...references.map(([column]) => [column, 'reference'] as const),
  ]);
  const columns: ColumnPlan[] = [];
  const notes = new Map<number, string[]>();
  const open: string[] = [];
  const read = new Set<string>();
  for (const column of to.columns) {
    const match = from.columns.find((one) => one.name === pairs.get(column.name));
    const guess =
      match && !isComputed(column) ? guessColumn(match, column, { engine: source.engine, zone }) : undefined;
    if (match && guess && 'column' in guess) {
      const why = guessed.get(column.name);
      const said = [...(why === undefined ? [] : [guesses[why]]), ...guess.notes];
      if (said.length > 0) notes.set(columns.length, said);
      columns.push(guess.column);
      read.add(match.name);
    } else if (!isComputed(column)) {
      const must = column.nullable || column.hasDefault ? '' : ', must be given';
      const why = guess && 'never' in guess ? `: ${guess.never}` : '';
      const like = unclear.get(column.name);
      const choice = like ? `: is it ${like.join(' or ')}?` : '';
      open.push(`open: ${column.name} (${column.type}${must})${why}${choice}`);
    }
  }
  const left = from.columns.filter((one) => !isComputed(one) && !read.has(one.name)).map((one) => one.name);
  if (left.length > 0) open.push(`not read of ${from.name}: ${listed(left)}`);
  const ordered = keysOf(from, to, new Set(columns.map((column) => column.to)));
  const keyless = from.primaryKey.length === 0 && ordered.key === undefined;
  const log = source.engine !== 'files' && !keyless && !isKeyless(ordered);
  const table: TablePlan = {
    name,
    from: from.name,
    to: to.name,
    ...ordered,
    columns,
    delta: log ? { by: 'log' } : { by: 'none' },
  };
  return { table, notes, open };
};

/** As if every column were mapped. */
const whole = (table: TablePlan, target: SchemaInfo): TablePlan => ({
  ...table,
  columns: (tableOf(target, table.to)?.columns ?? []).map(({ name }) => ({
    to: name,
    value: { constant: null },
  })),
});

const hour = 3_600_000;

const frame = (options: DraftOptions, { source, zone }: Sides): Omit<Plan, 'tables'> => ({
  version: 1,
  name: options.name ?? 'migration',
  site: options.site ?? 'site',
  source: {
    kind: source.engine,
    connection: options.source?.connection ?? 'secret:SOURCE',
    ...(options.source?.schema === undefined || source.engine === 'files'
      ? {}
      : { schema: options.source.schema }),
    ...(options.source?.encoding === undefined ? {} : { encoding: options.source.encoding }),
    timeZone: zone,
  },
  target: {
    kind: 'postgres',
    connection: options.target?.connection ?? 'secret:TARGET',
    ...(options.target?.schema === undefined ? {} : { schema: options.target.schema }),
  },
  verify: { level: 'L2' },
  rehearsals: { count: 1 },
  approvals: { load: 'change', goNoGo: 'two-of-three', waive: 'change', rollbackLate: 'two-of-three' },
  phases: {
    requirements: { workingDays: 1 },
    profile: { plannedMs: 4 * hour },
    rehearsal: { plannedMs: 24 * hour },
    approval: { workingDays: 1 },
    load: { plannedMs: 8 * hour },
    verify: { plannedMs: 4 * hour },
    delta: { plannedMs: 4 * hour },
    'go-no-go': { workingDays: 3 },
    'cut-over': { plannedMs: hour },
    'smoke': { plannedMs: hour / 2 },
    'hypercare': { plannedMs: 14 * 24 * hour },
  },
});

/** The table with most rows shows best whether the new system has any. */
const smokeSql = (tables: readonly TablePlan[], source: SchemaInfo): string => {
  const sizeOf = ({ from }: TablePlan): number => tableOf(source, from)?.bytes ?? 0;
  const [largest] = tables.toSorted((a, b) => sizeOf(b) - sizeOf(a));
  return `SELECT 1 FROM "${largest?.to.replaceAll('"', '""')}" LIMIT 1`;
};

/** Whole, so that a draft can be tried as it is. */
const cutoverOf = (
  tables: readonly TablePlan[],
  source: SchemaInfo,
): Required<Pick<Plan, 'cutover' | 'rollback'>> => ({
  cutover: {
    checklist: [{ id: 'backup', title: 'Backup taken and restored once' }],
    countdownMs: hour / 6,
    freezeMs: 2 * hour,
    smoke: [{ id: 'rows', sql: smokeSql(tables, source) }],
    ...(source.engine === 'files' ? {} : { reverseWindowMs: 72 * hour }),
  },
  rollback: { strategy: source.engine === 'files' ? 'truncate' : 'reverse-delta' },
});

/** Later writes of a table that cannot go back are listed, and its author reads why. */
const withWayBack = (plan: Plan, drafted: readonly DraftTable[], { source, target }: Sides): Plan => {
  const tables = plan.tables.map((table, i): TablePlan => {
    const why = backFindings({ ...plan, tables: [table] }, source, target).find(
      ({ level }) => level === 'error',
    );
    if (why === undefined) return table;
    drafted[i]?.open.push(why.message);
    return { ...table, back: 'listed' };
  });
  return { ...plan, tables };
};

/** Tables and columns are matched by name; what is not sure is left open and said in a comment. */
export const draftPlan = (source: SchemaInfo, target: SchemaInfo, options: DraftOptions = {}): Draft => {
  const sides = { source, target, zone: options.timeZone ?? 'Asia/Shanghai' };
  const side = ({ engine, tables }: SchemaInfo) => {
    const names = tables.map((table) => table.name);
    const prefix = tablePrefix(names);
    // A sheet of a workbook stands for itself: `stock.items` is `items`.
    const sheetOf = (name: string) => (engine === 'files' ? /[.]([^.]+)$/.exec(name)?.[1] : undefined);
    return { names, prefix: (name: string) => sheetOf(name) ?? prefix(name) };
  };
  const { pairs: named, loose, unclear } = matchNames(side(source), side(target));
  const pairs = new Map([...named, ...(options.pairs ?? [])]);
  const taken = new Set<string>();
  const drafted: DraftTable[] = [];
  const open: string[] = [];
  for (const to of target.tables) {
    const from = tableOf(source, pairs.get(to.name) ?? '');
    const name = planName(to.name, taken);
    const one = from ? draftTable(from, to, { name, tables: pairs }, sides) : undefined;
    if (one && one.table.columns.length > 0) {
      taken.add(name);
      const why = options.pairs?.has(to.name) ? undefined : loose.get(to.name);
      drafted.push(why === undefined ? one : { ...one, head: guesses[why] });
    } else {
      const like = unclear.get(to.name) ?? (from ? [from.name] : undefined);
      open.push(
        `table of the target without a source: ${to.name}${like ? ` (is it ${like.join(' or ')}?)` : ''}`,
      );
    }
  }
  const read = new Set(drafted.map((one) => one.table.from));
  const left = source.tables.map((table) => table.name).filter((name) => !read.has(name));
  if (left.length > 0) open.push(`not migrated from the source: ${listed(left)}`);
  if (left.length > 0 && drafted.length < target.tables.length)
    open.push('say which table becomes which, and it is drafted, too: perennial migrate init --pair OLD=NEW');
  const order = orderOf({ tables: drafted.map((one) => one.table) }, target);
  // Columns that are open yet will refer to other tables, too.
  const filled = orderOf({ tables: drafted.map(({ table }) => whole(table, target)) }, target);
  const ranks = (filled.cycle ? order : filled).waves.flat();
  const rank = ({ table }: DraftTable) =>
    ranks.includes(table.name) ? ranks.indexOf(table.name) : ranks.length;
  const sorted = drafted.toSorted((a, b) => rank(a) - rank(b));
  if (order.cycle) open.push(`foreign keys go round in a circle: ${order.cycle.join(' -> ')}`);
  const tables = sorted.map((one) => one.table);
  const { verify, ...rest } = frame(options, sides);
  const lossy = tables.flatMap(({ to, columns }) =>
    columns.flatMap((column) => (column.lossy === undefined ? [] : [`${to}.${column.to}`])),
  );
  const forth: Plan = {
    ...{ ...rest, tables, verify },
    ...(lossy.length > 0 ? { irreversible: lossy } : {}),
    ...cutoverOf(tables, source),
  };
  const plan = withWayBack(forth, sorted, sides);
  const notes: Notes = {
    open,
    tables: sorted.map(({ notes: columns, open: more, head }) => ({
      columns,
      open: more,
      ...(head ? { head } : {}),
    })),
  };
  return { plan, text: renderDraft(plan, notes) };
};
