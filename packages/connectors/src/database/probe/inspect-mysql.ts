import type { Right } from '@perennial/domain/delivery/migration/check/rules';
import { literal } from '../mysql/identifier.ts';
import { areTriggersBlind, maySeeLag } from '../mysql/server.ts';
import { type MysqlSession, textRows } from '../mysql/session.ts';
import { type Allows, grantsOf } from './mysql-grants.ts';
import type { SourceFacts } from './source-facts.ts';

const privileges: Readonly<Record<Right, string>> = {
  select: 'SELECT',
  insert: 'INSERT',
  update: 'UPDATE',
  delete: 'DELETE',
  truncate: 'DROP',
};
const rights: readonly Right[] = ['select', 'insert', 'update', 'delete', 'truncate'];

const linesOf = async (client: MysqlSession, sql: string): Promise<string[]> =>
  (await textRows(client, sql)).map(([line]) => line ?? '');

/** MariaDB lists the current role's grants separately; other servers reject that statement. */
export const allGrants = async (client: MysqlSession): Promise<Allows> => {
  const own = await linesOf(client, 'SHOW GRANTS');
  const byRole = await linesOf(client, 'SHOW GRANTS FOR CURRENT_ROLE').catch(() => []);
  return grantsOf([...own, ...byRole]);
};

/** With binary logging, creating triggers requires SUPER or log_bin_trust_function_creators. */
export const trusts = async (client: MysqlSession, allows: Allows): Promise<boolean> => {
  const [row] = await textRows(client, 'SELECT @@log_bin, @@log_bin_trust_function_creators');
  return row?.[0] !== '1' || row[1] === '1' || allows('SUPER');
};

/** Reads a MySQL or MariaDB source's privileges, indexes and support for trigger-based capture. */
export const inspectMysql = async (
  client: MysqlSession,
  database: string,
  tables: readonly string[],
): Promise<SourceFacts> => {
  const allows = await allGrants(client);
  const found = await textRows(
    client,
    `SELECT TABLE_NAME, INDEX_NAME, COLUMN_NAME FROM information_schema.STATISTICS
     WHERE TABLE_SCHEMA = ${literal(database)} ORDER BY TABLE_NAME, INDEX_NAME, SEQ_IN_INDEX`,
  );
  const byTable = Map.groupBy(found, ([table]) => table);
  const indexes = (table: string): string[][] => {
    const own = byTable.get(table) ?? [];
    return [...Map.groupBy(own, ([, index]) => index).values()].map((rows) =>
      rows.flatMap(([, , column]) => column ?? []),
    );
  };
  const follows =
    ['CREATE', 'DROP'].every((one) => allows(one, database)) &&
    tables.every((table) => allows('TRIGGER', database, table));
  const trustsTriggers = await trusts(client, allows);
  const [readOnly] = await textRows(client, 'SELECT @@read_only');
  return {
    rights: Object.fromEntries(
      tables.map((table) => [table, rights.filter((right) => allows(privileges[right], database, table))]),
    ),
    indexes: Object.fromEntries(tables.map((table) => [table, indexes(table)])),
    changeLog: false,
    changeTriggers: follows && trustsTriggers,
    capture: {
      engine: 'mysql',
      database,
      granted: [...Object.values(privileges), 'CREATE', 'TRIGGER'].filter((one) => allows(one, database)),
      trustsTriggers,
      readOnly: /^(1|ON)$/.test(readOnly?.[0] ?? '') && !allows('SUPER') && !allows('READ_ONLY ADMIN'),
    },
    blindTriggers: await areTriggersBlind(client),
    sees: { sessions: true, lag: await maySeeLag(client) },
  };
};
