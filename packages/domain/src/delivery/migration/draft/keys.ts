/** Matches columns by their role as primary or foreign key when their names do not match. */
import type { TableInfo } from '../schema-info/rules.ts';

/** Pairs single-column primary keys regardless of name. */
export const keyPair = (
  from: TableInfo,
  to: TableInfo,
  pairs: ReadonlyMap<string, string>,
): [string, string][] => {
  const [[source, second], [target, another]] = [from.primaryKey, to.primaryKey];
  if (source === undefined || target === undefined || second !== undefined || another !== undefined)
    return [];
  const taken = pairs.has(target) || [...pairs.values()].includes(source);
  return taken ? [] : [[target, source]];
};

/** Single-column foreign keys, by referenced table. */
const referencesOf = (
  { foreignKeys }: TableInfo,
  taken: (column: string) => boolean,
): Map<string, string[]> => {
  const single = foreignKeys.filter(
    ({ columns: [name = '', second] }) => second === undefined && !taken(name),
  );
  return new Map(
    [...Map.groupBy(single, ({ table }) => table)].map(([table, keys]) => [
      table,
      keys.flatMap(({ columns }) => columns),
    ]),
  );
};

/** Pairs foreign keys that reference paired tables, if there is exactly one on each side. */
export const referencePairs = (
  from: TableInfo,
  to: TableInfo,
  { columns, tables }: Record<'columns' | 'tables', ReadonlyMap<string, string>>,
): [string, string][] => {
  const read = new Set(columns.values());
  const old = referencesOf(from, (name) => read.has(name));
  return [...referencesOf(to, (name) => columns.has(name))].flatMap(([table, [target, another]]) => {
    const [source, second] = old.get(tables.get(table) ?? '') ?? [];
    const sure =
      source !== undefined && target !== undefined && second === undefined && another === undefined;
    return sure ? [[target, source]] : [];
  });
};
