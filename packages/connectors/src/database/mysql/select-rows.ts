import type { EncodingOfColumn } from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import type { ReadSpec } from '../ports.ts';
import { ident, qualified } from './identifier.ts';
import type { CatalogColumn } from './kinds.ts';
import { type ReadOptions, readColumn } from './read-column.ts';
import type { FieldReader } from './row-block.ts';

export type Columns = ReadonlyMap<string, CatalogColumn>;

export type SelectRows = Omit<ReadOptions, 'select'> & {
  database: string;
  columnsOf: (table: string) => Promise<Columns>;
  encodingOf: EncodingOfColumn;
  /** The SQL that is selected in place of a column, if any. */
  spellingOf: (table: string, column: string) => Promise<string | undefined>;
};

export const columnIn = (table: string, all: Columns, name: string): CatalogColumn => {
  const column = all.get(name);
  if (column === undefined) throw new Error(`${table} has no column "${name}"`);
  return column;
};

/** `SELECT … FROM …` of a table and what is merged with it, and what reads each of its fields. */
export const selectRows = async (
  { table, columns, merge = [] }: ReadSpec,
  { database, columnsOf, encodingOf, spellingOf, ...options }: SelectRows,
): Promise<{ select: string; readers: FieldReader<Field>[] }> => {
  const own = await columnsOf(table);
  // Alias the joined columns, so that names stay unambiguous, including in the plan's `where`.
  const joined = merge.map((one, i) => ({ ...one, as: `perennial_${i}`, read: [] as string[] }));
  const list: string[] = [];
  const readers: FieldReader<Field>[] = [];
  for (const name of columns) {
    const other = own.has(name) ? undefined : joined.find((one) => name.startsWith(`${one.table}.`));
    const column =
      other === undefined
        ? columnIn(table, own, name)
        : columnIn(other.table, await columnsOf(other.table), name.slice(other.table.length + 1));
    const { select, read } = readColumn(column, encodingOf(column.table, column.name), {
      ...options,
      select: await spellingOf(column.table, column.name),
    });
    readers.push(read);
    if (other === undefined) list.push(select);
    else {
      const as = `${other.as}_${other.read.length}`;
      other.read.push(`${select} AS ${as}`);
      list.push(as);
    }
  }
  const joins = joined.map(({ table: name, on, as, read }) => {
    const keys = on.map((column, i) => ({ name: ident(column), as: `${as}_on_${i}` }));
    const values = [...keys.map((key) => `${key.name} AS ${key.as}`), ...read];
    const equal = keys.map((key) => `${key.as} = ${key.name}`).join(' AND ');
    return ` LEFT JOIN (SELECT ${values.join(', ')} FROM ${qualified(database, name)}) AS ${as} ON ${equal}`;
  });
  return {
    select: `SELECT ${list.join(', ') || 'NULL'} FROM ${qualified(database, table)}${joins.join('')}`,
    readers,
  };
};
