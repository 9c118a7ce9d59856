/** A target's comments often have the only readable names of its tables and columns. */
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { tableName } from '@perennial/domain/delivery/migration/schema-info/table-name';
import { shorten } from '@perennial/domain/text/rules';
import type pg from 'pg';
import { textRows } from '../postgres/session.ts';

/** Table, column and comment. A table's own comment has no column. */
type Comments = readonly (readonly (string | null)[])[];

const maxLength = 60;

export const withComments = (tables: readonly TableInfo[], comments: Comments): TableInfo[] => {
  const byName = new Map(comments.map(([table, column, text]) => [JSON.stringify([table, column]), text]));
  const commentOf = (table: string, column: string | null): { comment?: string } => {
    const text = byName.get(JSON.stringify([table, column]))?.trim();
    return text ? { comment: shorten(text, maxLength) } : {};
  };
  return tables.map((table) => ({
    ...table,
    ...commentOf(table.name, null),
    columns: table.columns.map((column) => ({ ...column, ...commentOf(table.name, column.name) })),
  }));
};

export const postgresComments = async (client: pg.Client, defaultSchema: string): Promise<Comments> => {
  const rows = await textRows(
    client,
    `SELECT n.nspname, c.relname, a.attname, d.description FROM pg_description d
     JOIN pg_class c ON c.oid = d.objoid AND d.classoid = 'pg_class'::regclass
     JOIN pg_namespace n ON n.oid = c.relnamespace
     LEFT JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum = d.objsubid`,
  );
  return rows.map(([schema, table, ...rest]) => [
    tableName(defaultSchema, { schema: schema ?? '', table: table ?? '' }),
    ...rest,
  ]);
};
