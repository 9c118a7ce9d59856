/** Reads a foreign key column as its parent row spells it. The server finds that row, so every collation is handled. */
import type { ForeignKey, TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { ident, qualified } from './identifier.ts';
import { introspect } from './introspect.ts';
import type { SessionPool } from './session-pool.ts';

export const joinCondition = ({ columns, references }: ForeignKey, child: string, parent: string): string =>
  columns
    .map((column, i) => `${parent}.${ident(references[i] ?? '')} = ${child}.${ident(column)}`)
    .join(' AND ');

/** The function returns the SQL for a column that is `listed`. A value without a parent stays as it is. */
export const parentSpeller = (pool: SessionPool, database: string, listed: readonly string[] = []) => {
  const tables = new Map<string, TableInfo | undefined>();
  const keysOf = async (table: string): Promise<ForeignKey[]> => {
    if (!tables.has(table))
      tables.set(table, (await pool.use((client) => introspect(client, database, [table]))).tables[0]);
    return tables.get(table)?.foreignKeys ?? [];
  };
  /** The parent's column may take its own parent's spelling. `path` ends cycles. */
  const spell = async (
    table: string,
    column: string,
    row: string,
    path: readonly string[],
  ): Promise<string> => {
    const own = `${row}.${ident(column)}`;
    const name = `${table}.${column}`;
    if (!listed.includes(name) || path.includes(name)) return own;
    const parent = `perennial_parent_${path.length}`;
    const keys = (await keysOf(table)).filter(({ columns }) => columns.includes(column));
    const spellings: string[] = [];
    // A key to the same table comes last: in (company, parent_id), the company is spelled by another table.
    for (const key of keys.toSorted((a, b) => Number(a.table === table) - Number(b.table === table))) {
      const value = await spell(key.table, key.references[key.columns.indexOf(column)] ?? '', parent, [
        ...path,
        name,
      ]);
      spellings.push(
        `(SELECT ${value} FROM ${qualified(database, key.table)} AS ${parent} WHERE ${joinCondition(key, row, parent)} LIMIT 1)`,
      );
    }
    return `COALESCE(${[...spellings, own].join(', ')})`;
  };
  return async (table: string, column: string): Promise<string | undefined> =>
    listed.includes(`${table}.${column}`) ? spell(table, column, qualified(database, table), []) : undefined;
};
