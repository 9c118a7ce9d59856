import type { KeyStatement } from '@perennial/domain/delivery/migration/target/statements';
import type pg from 'pg';
import { ident, nameSql, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';

/** `values`: the first distinct values of the key's columns. `rows` counts all. */
export type Violations = { rows: number; values: string[][] };

const maxValues = 200;

/** The rows that keep a foreign key or a unique key from being built. */
export const violationsOf = async (
  client: pg.Client,
  schema: string,
  { table, columns, parent }: KeyStatement,
): Promise<Violations> => {
  const list = columns.map((column) => `t.${ident(column)}`);
  const matches = parent?.columns.map((column, i) => `p.${ident(column)} = ${list[i]}`).join(' AND ');
  const rows = await textRows(
    client,
    `SELECT sum(count(*)) OVER (), ${list} FROM ${qualified(schema, table)} t WHERE (${list}) IS NOT NULL
     ${parent ? `AND NOT EXISTS (SELECT FROM ${qualified(schema, parent.table)} p WHERE ${matches})` : ''}
     GROUP BY ${list} HAVING count(*) > ${parent ? 0 : 1} ORDER BY ${list} LIMIT ${maxValues}`,
  );
  return {
    rows: Number(rows[0]?.[0] ?? 0),
    values: rows.map((row) => row.slice(1).map((value) => value ?? '')),
  };
};

/** The partitioned table at the top of a partition, which is the one that a plan names; otherwise the table itself. */
export const rootOf = async (client: pg.Client, schema: string, table: string): Promise<string> => {
  const [parent] = await textRows(
    client,
    `SELECT ${nameSql(schema)} FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhparent AND c.relkind = 'p'
     JOIN pg_namespace n ON n.oid = c.relnamespace WHERE i.inhrelid = to_regclass($1)`,
    [qualified(schema, table)],
  );
  return parent?.[0] ? rootOf(client, schema, parent[0]) : table;
};
