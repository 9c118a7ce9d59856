/** Finds removed tables and columns in a stored program. Neither engine checks these names until the program runs. */
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import type { RemovedName, StaleName } from '@perennial/domain/delivery/upgrade/data/schema';
import { folded, isOneOf, type Token } from '@perennial/domain/platform/sql/tokens';
import { type Source, sourcesIn, statementsOf } from './program-tokens.ts';

/** `table` is that of a trigger. */
type Program = { body: string; parameters: string[]; table?: string | undefined };

/** `home`: the database or schema that table names leave out. `columns`: of each existing table, by folded names. */
type Schema = { engine: DatabaseEngine; home: string; columns: Map<string, string[]> };

type Statement = { tokens: Token[]; sources: (Source & { table: string })[] };
type Context = Schema & { locals: Set<string>; rowTable: string | undefined };
type Use = 'certain' | 'possible' | undefined;

const beforeOperand =
  '( , = < > + - * / | select perform distinct where and or not on by set when then else case like between having returning';
const keywords =
  'date time timestamp year month day hour minute second value values key desc order group end user text char interval row found';

/** A program that inspects the catalogue or its trigger's table may never reach the name. */
const guards =
  /^(information_schema|pg_catalog|pg_class|pg_attribute|pg_tables|to_regclass|tg_table_name|tg_relname|tg_argv|undefined_column|undefined_table|search_path)\b/;

/** Variables, aliases, temporary tables and common table expressions. */
const localsIn = (statements: Token[][], engine: DatabaseEngine): string[] =>
  statements.flatMap((tokens) => {
    let isDeclaring = false;
    return tokens.flatMap((token, at) => {
      const previous = tokens[at - 1];
      isDeclaring =
        isOneOf(previous, 'declare') || (isDeclaring && (token.text === ',' || isOneOf(previous, ',')));
      const isCreated = isOneOf(previous, 'table exists view') && tokens.some((one) => one.text === 'create');
      const isExpression = isOneOf(tokens[at + 1], 'as') && isOneOf(tokens[at + 2], '( materialized');
      const isVariable = isDeclaring || (engine === 'postgresql' && at === 0);
      const isLocal = isVariable || isCreated || isExpression || isOneOf(previous, 'as with recursive');
      return isLocal ? token.path.slice(-1) : [];
    });
  });

const tableOf = (path: string[], home: string): string =>
  (path.length > 1 && path[0] === home ? path.slice(1) : path).join('.');

/** The table whose column is assigned at `at`, in the list of an INSERT or the SET of an UPDATE. */
const assignedTable = ({ tokens, sources }: Statement, at: number): string | undefined => {
  const source = sources.findLast((one) => one.at < at);
  if (!source) return undefined;
  const between = tokens.slice(source.at + 1, at);
  const isListed = isOneOf(between[0], '(') && !between.some((one) => isOneOf(one, ') select'));
  const isSet = isOneOf(tokens[at - 1], 'set ,') && isOneOf(tokens[at + 1], '=');
  const depth =
    between.filter(({ text }) => text === '(').length - between.filter(({ text }) => text === ')').length;
  return source.use !== 'read' && (isListed || (isSet && depth === 0)) ? source.table : undefined;
};

const columnUse = (statement: Statement, at: number, table: string, context: Context): Use => {
  const { tokens, sources } = statement;
  const path = tokens[at]?.path ?? [];
  const [column = '', qualifier] = [path.at(-1), tableOf(path.slice(0, -1), context.home)];
  if (isOneOf(tokens[at + 1], '(') || sources.some((one) => one.at === at)) return undefined;
  if (qualifier) {
    const meant = sources.filter((one) => [one.alias, one.table, one.path.at(-1)].includes(qualifier));
    if (meant.some((one) => one.table === table))
      return meant.every((one) => one.table === table) ? 'certain' : 'possible';
    if (meant.length > 0) return undefined;
    if (qualifier === 'new' || qualifier === 'old') return context.rowTable === table ? 'certain' : undefined;
    return qualifier === table && isOneOf(tokens[at + 1], '%') ? 'certain' : 'possible';
  }
  const assigned = assignedTable(statement, at);
  if (assigned) return assigned === table ? 'certain' : undefined;
  const seesTarget = tokens.slice(0, at).some((one) => isOneOf(one, 'duplicate conflict returning'));
  const visible = sources.filter(({ use }) => use !== 'insert' || seesTarget);
  if (!visible.some((one) => one.table === table) || isOneOf(tokens[at - 1], 'as into')) return undefined;
  const mayBeOthers = visible.some((one) => context.columns.get(one.table)?.includes(column) ?? true);
  // Elsewhere than as an operand, the word may define an alias.
  const isOperand = tokens.every(
    (one, i) => one.text !== tokens[at]?.text || isOneOf(tokens[i - 1], beforeOperand),
  );
  const isAmbiguous =
    mayBeOthers || !isOperand || context.locals.has(column) || isOneOf(tokens[at], keywords);
  return isAmbiguous ? 'possible' : 'certain';
};

const tableUses = ({ tokens, sources }: Statement, table: string, { columns }: Context): Use[] =>
  sources.map((one) => {
    if (one.use === 'read' && isOneOf(tokens[one.at + 1], '(')) return undefined;
    // The search path decides which schema an unqualified name means.
    if (one.table !== table) return table.endsWith(`.${one.table}`) ? 'possible' : undefined;
    return [...columns.keys()].some((name) => `.${name}`.endsWith(`.${table}`)) ? 'possible' : 'certain';
  });

export const staleNamesIn = (
  program: Program,
  removed: readonly RemovedName[],
  schema: Schema,
): StaleName[] => {
  const { engine, home, columns } = schema;
  const fold = (name: string): string => folded(engine, name);
  const text = program.body.toLowerCase();
  const lastPart = (name: string): string => name.slice(name.lastIndexOf('.') + 1).toLowerCase();
  const mentioned = removed.filter(
    ({ table, column = '' }) =>
      text.includes(column.toLowerCase()) &&
      !columns.get(fold(table))?.includes(fold(column)) &&
      (table === program.table || text.includes(lastPart(table))),
  );
  if (mentioned.length === 0) return [];
  const resolved = (name: string): string => {
    if (columns.has(name) || removed.some(({ table }) => table === name)) return name;
    const known = new Set([...columns.keys(), ...removed.map(({ table }) => table)]);
    const [only = name, ...others] = [...known].filter((one) => one.endsWith(`.${name}`));
    return others.length === 0 ? only : name;
  };
  const all = statementsOf(engine, program.body);
  const statements = all.map((tokens) => ({
    tokens,
    sources: sourcesIn(tokens).map((one) => ({ ...one, table: resolved(tableOf(one.path, home)) })),
  }));
  const locals = new Set([...program.parameters.map(fold), ...localsIn(all, engine)]);
  const context = { ...schema, locals, rowTable: program.table && fold(program.table) };
  const tokens = all.flat();
  const isGuarded = tokens.some((one) => guards.test(one.text));
  const dynamicWords = tokens.some((one) => isOneOf(one, 'execute prepare'))
    ? tokens.flatMap((one) => (one.path.length === 0 ? one.text.split(/[^\p{L}\p{N}_]+/u) : []))
    : [];
  return mentioned.flatMap(({ table, column }) => {
    const uses = statements.flatMap((statement) =>
      column === undefined
        ? tableUses(statement, fold(table), context)
        : statement.tokens.map(({ path }, at) =>
            path.at(-1) === fold(column) ? columnUse(statement, at, fold(table), context) : undefined,
          ),
    );
    if (!uses.some(Boolean) && !dynamicWords.includes(lastPart(column ?? table))) return [];
    const isCertain = uses.includes('certain') && !isGuarded && !locals.has(fold(table));
    return { name: column === undefined ? table : `${table}.${column}`, isCertain };
  });
};
