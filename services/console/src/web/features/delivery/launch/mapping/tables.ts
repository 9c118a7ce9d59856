/** Reads and changes the tables of a migration plan as it is written, with its shorthands. */
import type { DatabaseTable } from '@perennial/client/client';
import { tablesRead } from '@perennial/domain/delivery/migration/check/reads';
import { planName } from '@perennial/domain/delivery/migration/draft/plan-name';
import { idMapsOf } from '@perennial/domain/delivery/migration/expression/ids';
import { sameNameColumns } from '@perennial/domain/delivery/migration/plan/expand';
import {
  type ColumnPlan,
  type ColumnTotal,
  type Expression,
  isColumnTotal,
  type Plan,
  type SourceQuery,
  type TablePlan,
} from '@perennial/domain/delivery/migration/plan/rules';
import { isSameValue } from '@perennial/domain/input/yaml/edit';
import { type ColumnRow, columnOf, columnsRead, rowOf } from './columns.ts';
import { type Surroundings, suggestedRows } from './infer.ts';
import { upsertKeyOf, withIdOfBalance, withParentIds } from './keys.ts';
import { storedCodes, struckChoice, withStoredCodes, withStruckChoice } from './sheet-settings.ts';
import { withSumShown, withSumsStored } from './sums.ts';

export type WrittenPlan = Omit<Plan, 'tables'> & { tables?: TablePlan[]; plainTables?: string[] };

/** A source table with its entry in the plan, if it has one, and a target table. */
export type Pair = {
  plan: WrittenPlan;
  entry?: TablePlan | undefined;
  from: DatabaseTable;
  to: DatabaseTable;
  /** All tables of both sides. */
  sources: readonly DatabaseTable[];
  targets: readonly DatabaseTable[];
};

export type TableModel = {
  columns?: ColumnRow[];
  where?: string;
  mergeOn?: string[];
  summed?: string[];
  upsertKey?: string[];
  keyless?: boolean;
  storedCodes?: string[];
  struck?: 'omit' | 'keep' | undefined;
  lossy?: string[];
  lossyReason?: string;
  unusedReason?: string;
  keepRows?: boolean;
  listed?: boolean;
};

const orNone = <T>(list: readonly T[] = []): T[] | undefined =>
  list.length > 0 ? [...new Set(list)] : undefined;

export const entriesOf = ({ tables = [], plainTables = [] }: WrittenPlan): TablePlan[] => [
  ...tables,
  ...plainTables.map(
    (name): TablePlan => ({ name, from: name, to: name, columns: [], otherColumns: 'same-name' }),
  ),
];

export const exclusionOf = (
  { exclude }: WrittenPlan,
  kind: 'tables' | 'columns',
  name: string,
): string | undefined => exclude?.find((one) => one[kind]?.includes(name))?.reason;

export const surroundingsOf = ({ plan, entry, from, to, targets }: Pair): Surroundings => ({
  from,
  to,
  targets,
  others: entriesOf(plan).filter(({ name }) => name !== entry?.name),
});

const impliedColumns = ({ plan, entry, from, to }: Pair): ColumnPlan[] =>
  entry?.to !== to.name || entry.otherColumns ? sameNameColumns(plan, from, to) : [];

export const columnsOf = (pair: Pair): ColumnPlan[] => {
  const written = pair.entry?.to === pair.to.name ? pair.entry.columns : [];
  return [...written, ...impliedColumns(pair).filter(({ to }) => written.every((one) => one.to !== to))];
};

export const writtenColumns = ({ columns = [] }: TableModel): ColumnPlan[] =>
  columns.flatMap((row) => columnOf(row) ?? []);

/** The source columns that no entry reads and that are not excluded. */
export const unusedColumns = ({ plan, entry, from }: Pair, columns: readonly ColumnPlan[]): string[] => {
  const others = (plan.tables ?? []).filter((one) => one.from === from.name && one.name !== entry?.name);
  const read = new Set(columnsRead([columns, entry?.splits, others.map((one) => [one.columns, one.splits])]));
  return from.columns
    .map(({ name }) => name)
    .filter((name) => !read.has(name) && !exclusionOf(plan, 'columns', `${from.name}.${name}`));
};

export const tableModel = (pair: Pair): TableModel => {
  const { plan, entry, from, to } = pair;
  const kept = entry?.to === to.name ? entry : undefined;
  const columns = columnsOf(pair);
  const rows =
    !kept && plan.source?.kind === 'files'
      ? suggestedRows(surroundingsOf(pair))
      : columns.map((column) => withSumShown(plan.queries ?? [], rowOf(column)));
  const open = to.columns.filter(({ name, generated }) => !generated && rows.every((one) => one.to !== name));
  return {
    columns: [...rows, ...open.map(({ name }): ColumnRow => ({ to: name, how: 'from' }))],
    where: entry?.where,
    mergeOn: kept?.mergeOn,
    summed: columns.filter(({ onMerge }) => onMerge === 'sum').map((column) => column.to),
    upsertKey: kept?.upsertKey,
    keyless: kept?.upsertKey?.length === 0,
    storedCodes: storedCodes(plan.source, from.name),
    struck: struckChoice(plan.source, from.name),
    lossy: columns.filter(({ lossy }) => lossy).map((column) => column.to),
    lossyReason: columns.find(({ lossy }) => lossy)?.lossy,
    keepRows: kept ? plan.existingRows?.includes(to.name) : Boolean(to.existingKeys),
    listed: entry?.back === 'listed',
  };
};

const withoutExclusions = (
  { exclude = [] }: WrittenPlan,
  table: string,
  columns: readonly string[],
): NonNullable<Plan['exclude']> =>
  exclude
    .map((one) => ({
      ...one,
      tables: orNone(one.tables?.filter((name) => name !== table)),
      columns: orNone(
        one.columns?.filter((name) => !columns.some((column) => name === `${table}.${column}`)),
      ),
    }))
    .filter(({ reason: _, ...lists }) => Object.values(lists).some(Boolean));

/** An entry that is named after its target follows it, unless another one refers to it. */
export const entryName = ({ plan, entry, to }: Pair): string => {
  const entries = entriesOf(plan);
  const isKept =
    entry?.to === to.name ||
    entries.some((one) => one !== entry && idMapsOf(one).includes(entry?.name ?? ''));
  if (entry && (isKept || entry.name !== entry.to)) return entry.name;
  return planName(to.name, new Set(entries.map(({ name }) => name)));
};

const entryOf = (pair: Pair, model: TableModel, columns: readonly ColumnPlan[]): TablePlan => {
  const { entry, from, to } = pair;
  const kept = entry?.to === to.name ? entry : undefined;
  const implied = impliedColumns(pair);
  // The shorthand would bring back a column that the user has removed.
  const otherColumns = implied.every((one) => columns.some((column) => column.to === one.to))
    ? kept?.otherColumns
    : undefined;
  const isImplied = (column: ColumnPlan): boolean =>
    implied.some((one) => isSameValue(one, column)) && !kept?.columns.some((one) => one.to === column.to);
  const ownBack = kept?.back === 'listed' ? undefined : kept?.back;
  return {
    ...kept,
    name: entryName(pair),
    from: from.name,
    to: to.name,
    where: model.where,
    mergeOn: orNone(model.mergeOn),
    upsertKey: upsertKeyOf(to, columns, model.keyless ? [] : orNone(model.upsertKey)),
    columns: columns.filter((column) => !(otherColumns && isImplied(column))),
    otherColumns,
    back: model.listed ? 'listed' : ownBack,
  };
};

/** A draft that matched no table has a smoke check without one. */
const withSmokeTable = (cutover: Plan['cutover'], table: string): Plan['cutover'] => {
  const quoted = table
    .split('.')
    .map((part) => `"${part.replaceAll('"', '""')}"`)
    .join('.');
  const smoke = cutover?.smoke?.map((one) => ({
    ...one,
    sql: one.sql?.replace('FROM "" ', () => `FROM ${quoted} `),
  }));
  return cutover && { ...cutover, smoke };
};

/** A column total whose column is mapped differently no longer applies. The run proposes another. */
const withoutTotals = ({ verify }: WrittenPlan, isStale: (total: ColumnTotal) => boolean): Plan['verify'] =>
  verify?.totals
    ? { ...verify, totals: orNone(verify.totals.filter((one) => !(isColumnTotal(one) && isStale(one)))) }
    : verify;

const onMergeOf = (
  { to, onMerge }: ColumnPlan,
  { mergeOn = [], summed = [] }: TableModel,
): ColumnPlan['onMerge'] => {
  if (mergeOn.length === 0) return undefined;
  if (summed.includes(to)) return 'sum';
  return onMerge === 'first' ? onMerge : undefined;
};

const valueIn = (columns: readonly ColumnPlan[], name: string): Expression | undefined =>
  columns.find(({ to }) => to === name)?.value;

/** Drops the sums that only `before` has read. */
const usedQueries = (
  queries: readonly SourceQuery[],
  before: TablePlan | undefined,
  entries: readonly TablePlan[],
): SourceQuery[] | undefined => {
  const isRead = (name: string) => (entry: TablePlan | undefined) => entry && tablesRead(entry).has(name);
  return orNone(
    queries.filter((one) => 'sql' in one || !isRead(one.name)(before) || entries.some(isRead(one.name))),
  );
};

export const withMapping = (pair: Pair, model: TableModel): WrittenPlan => {
  const { plan, entry, from, to } = pair;
  const { lossy = [], lossyReason, unusedReason, keepRows } = model;
  const before = tableModel(pair);
  const reasonOf = (column: ColumnPlan) =>
    (lossyReason === before.lossyReason && column.lossy) || lossyReason;
  const { queries, rows } = withSumsStored(plan.queries ?? [], withIdOfBalance(to, model.columns ?? []));
  const columns = writtenColumns({ columns: rows }).map((column) => ({
    ...column,
    lossy: lossy.includes(column.to) ? reasonOf(column) : undefined,
    onMerge: onMergeOf(column, model),
  }));
  const next = entryOf(pair, model, columns);
  const { tables = [], existingRows = [], irreversible = [] } = plan;
  const place = tables.findIndex(({ name }) => name === entry?.name);
  const unused = unusedColumns(pair, columns).map((name) => `${from.name}.${name}`);
  const inTarget = (names: readonly string[] = []): string[] => names.map((name) => `${to.name}.${name}`);
  const exact = inTarget(before.lossy?.filter((name) => !lossy.includes(name)));
  const entries = withParentIds(place === -1 ? [...tables, next] : tables.with(place, next), next, pair);
  const isLeft = (table: string): boolean => table === entry?.to && entries.every((one) => one.to !== table);
  return {
    ...plan,
    source: withStruckChoice(
      withStoredCodes(plan.source, from.name, model.storedCodes),
      from.name,
      model.struck,
    ),
    ...(!isSameValue(next, entry) && {
      plainTables: orNone(plan.plainTables?.filter((name) => name !== entry?.name)),
      tables: entries,
      queries: usedQueries(queries, entry, entries),
    }),
    exclude: orNone([
      ...withoutExclusions(plan, from.name, columnsRead(columns)),
      ...(unusedReason && unused.length > 0 ? [{ reason: unusedReason, columns: unused }] : []),
    ]),
    existingRows: orNone(
      [...existingRows, to.name].filter((name) => (name === to.name ? keepRows : !isLeft(name))),
    ),
    irreversible: orNone([...irreversible.filter((name) => !exact.includes(name)), ...inTarget(lossy)]),
    verify: withoutTotals(
      plan,
      ({ target }) =>
        target.table === entry?.name &&
        (entry.to !== to.name ||
          !isSameValue(valueIn(columns, target.column), valueIn(columnsOf(pair), target.column))),
    ),
    cutover: withSmokeTable(plan.cutover, to.name),
  };
};

export const withoutEntries = (plan: WrittenPlan, gone: readonly TablePlan[]): WrittenPlan => {
  const isKept = (name: string): boolean => gone.every((one) => one.name !== name);
  const kept = entriesOf(plan).filter(({ name }) => isKept(name));
  const dropped = gone.map(({ to }) => to).filter((to) => kept.every((one) => one.to !== to));
  return {
    ...plan,
    plainTables: orNone(plan.plainTables?.filter(isKept)),
    tables: orNone(plan.tables?.filter(({ name }) => isKept(name))),
    queries: gone.reduce((queries, entry) => usedQueries(queries ?? [], entry, kept), plan.queries),
    verify: withoutTotals(plan, ({ target }) => !isKept(target.table)),
    existingRows: orNone(plan.existingRows?.filter((table) => !dropped.includes(table))),
    irreversible: orNone(
      plan.irreversible?.filter((column) => !dropped.some((table) => column.startsWith(`${table}.`))),
    ),
  };
};

export const withoutTable = (
  plan: WrittenPlan,
  { name, columns }: DatabaseTable,
  reason: string,
): WrittenPlan => {
  const names = columns.map((column) => column.name);
  const own = entriesOf(plan).filter(({ from }) => from === name);
  return {
    ...withoutEntries(plan, own),
    exclude: [...withoutExclusions(plan, name, names), { reason, tables: [name] }],
  };
};
