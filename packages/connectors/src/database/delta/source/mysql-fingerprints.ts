import { createHash, hash } from 'node:crypto';
import { catalogColumns } from '../../mysql/catalog.ts';
import { literal } from '../../mysql/identifier.ts';
import { type MysqlSession, textRows } from '../../mysql/session.ts';
import type { Fingerprints } from '../ports.ts';

/**
 * A table has a fingerprint while all of `triggersOf(table)` are on it. ALTER TABLE changes its creation time. Only InnoDB
 * commits a row together with its change-log entry, and EXCHANGE PARTITION replaces rows without a trace.
 */
export const mysqlFingerprints = async (
  client: MysqlSession,
  database: string,
  triggersOf: (table: string) => string[],
): Promise<Fingerprints> => {
  const tables = await textRows(
    client,
    `SELECT TABLE_NAME, CREATE_TIME FROM information_schema.TABLES
     WHERE TABLE_SCHEMA = ${literal(database)} AND ENGINE = 'InnoDB' AND CREATE_OPTIONS NOT LIKE '%partitioned%'`,
  );
  const rows = await textRows(
    client,
    `SELECT TRIGGER_NAME, EVENT_OBJECT_TABLE, CREATED, HEX(ACTION_STATEMENT) FROM information_schema.TRIGGERS
     WHERE TRIGGER_SCHEMA = ${literal(database)}`,
  );
  // MySQL 9.6 has no MD5(). Computing it here keeps the fingerprints that running migrations have stored.
  const triggers = new Map(
    rows.map((row) => [row[0], row.with(3, row[3] ? hash('md5', Buffer.from(row[3], 'hex')) : null)]),
  );
  const columns = Map.groupBy(await catalogColumns(client, database), ({ table }) => table);
  return new Map(
    tables.flatMap(([name, created]): [string, string][] => {
      const table = name ?? '';
      const own = triggersOf(table).map((trigger) => triggers.get(trigger));
      if (own.some((trigger) => trigger?.[1] !== table)) return [];
      const types = columns
        .get(table)
        ?.map(({ name, type, collation, generation }) => [name, type, collation, generation]);
      return [
        [
          table,
          createHash('sha256')
            .update(JSON.stringify([created, own, types]))
            .digest('hex'),
        ],
      ];
    }),
  );
};
