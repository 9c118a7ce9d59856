/** Records a shared table's rows from before the run, and verifies that they stay as they were. */

import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import type pg from 'pg';
import { identList, qualified } from '../postgres/identifier.ts';
import { names } from '../postgres/names.ts';
import { textRows } from '../postgres/session.ts';
import { hasMappingLedger } from './ledger.ts';
import { hasOwner, rowKey, rowsFromBefore, type SharedTable } from './ownership.ts';

const digest = 'md5(ROW(t.*)::text)';

/** Call it before the first row is written. Later calls change nothing. */
export const registerShared = async (
  client: pg.Client,
  schema: string,
  { run, table, key }: SharedTable,
  keepsRows: boolean,
): Promise<void> => {
  const rows = `FROM ${qualified(schema, table)} t WHERE $4`;
  await client.query(
    `WITH registered AS (
       INSERT INTO perennial.shared_table SELECT $1, $2, $3, count(*) ${rows} ON CONFLICT DO NOTHING RETURNING run)
     INSERT INTO perennial.row_owner SELECT $1, $2, ${rowKey(key)}, '', ${digest} ${rows} AND EXISTS (SELECT FROM registered)`,
    [run, table, JSON.stringify(key), keepsRows],
  );
};

export type RegisteredTable = SharedTable & { existingRows: number };

/** By target table. Empty until the load has begun. */
export const registeredTables = async (
  client: pg.Client,
  run: string,
): Promise<Map<string, RegisteredTable>> => {
  if (!(await hasMappingLedger(client))) return new Map();
  const rows = await textRows(
    client,
    'SELECT target_table, key_columns, existing_rows FROM perennial.shared_table WHERE run = $1',
    [run],
  );
  return new Map(
    rows.map(([table, key, count]) => [
      table ?? '',
      { run, table: table ?? '', key: names(key), existingRows: Number(count) },
    ]),
  );
};

export const verifyExistingRows = async (
  client: pg.Client,
  schema: string,
  shared: RegisteredTable,
): Promise<Omit<CheckResult, 'level' | 'id'>> => {
  const { table, existingRows: rows } = shared;
  const [intact] = await textRows(
    client,
    `SELECT count(*) FROM ${qualified(schema, table)} t WHERE ${hasOwner(shared, `o.digest = ${digest}`)}`,
  );
  const changed = rows - Number(intact?.[0]);
  return changed === 0
    ? { verdict: 'passed', ...evidenceOf('mapping.existingIntact', { table, rows }) }
    : { verdict: 'failed', ...evidenceOf('mapping.existingChanged', { table, rows, changed }) };
};

/** Returns `columns` of each row from before the run, as JSON. */
export const existingKeysOf = async (
  client: pg.Client,
  schema: string,
  shared: SharedTable,
  columns: readonly string[],
): Promise<Set<string>> => {
  const rows = await textRows(
    client,
    `SELECT ${identList(columns)} FROM ${qualified(schema, shared.table)} t WHERE ${rowsFromBefore(shared)}`,
  );
  return new Set(rows.map((row) => JSON.stringify(row)));
};
