import { maxExistingKeys } from '@perennial/domain/delivery/migration/draft/existing-rows';
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type pg from 'pg';
import { identList, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { inspectTarget } from '../probe/inspect-target.ts';

/** Adds `existingKeys` to the tables that hold rows. `validate` reports those that cannot be read. */
export const withExistingKeys = async (
  client: pg.Client,
  schema: string,
  tables: readonly TableInfo[],
): Promise<TableInfo[]> => {
  const candidates = tables.filter(({ rows }) => rows !== 0).map(({ name }) => name);
  const { rows } = await inspectTarget(client, schema, candidates);
  const described: TableInfo[] = [];
  for (const table of tables) {
    const key = identList(table.primaryKey) || 'ctid';
    const sql = `SELECT left(concat_ws('/', ${key}), 40) FROM ${qualified(schema, table.name)} ORDER BY ${key} LIMIT ${maxExistingKeys + 1}`;
    described.push(
      rows[table.name] === 1 ? { ...table, existingKeys: (await textRows(client, sql)).map(String) } : table,
    );
  }
  return described;
};
