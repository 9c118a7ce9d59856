/** What users of the new ERP write after the cut-over, carried back into the old one: GBK bytes, dates as text, lots as lines. */

import { countLaterWrites, listLaterWrites } from '@perennial/connectors/database/delta/reverse/later-writes';
import { mysqlWriter } from '@perennial/connectors/database/delta/reverse/mysql-session';
import { postgresWriter } from '@perennial/connectors/database/delta/reverse/postgres-session';
import { rawPostgresDialect } from '@perennial/connectors/database/delta/rows-by-key';
import { mysqlDialect } from '@perennial/connectors/database/delta/source/mysql-key';
import { type Legacy, WayBack } from '@perennial/connectors/database/delta/testing/back-world';
import {
  endSession,
  textRows as mysqlRows,
  openSession as openMysql,
} from '@perennial/connectors/database/mysql/session';
import { mysqlSource } from '@perennial/connectors/database/mysql/source';
import { openSession, textRows } from '@perennial/connectors/database/postgres/session';
import { postgresSource } from '@perennial/connectors/database/postgres/source';
import { mariadbMissing, mariadbTitle, startMariadb } from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type pg from 'pg';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Flavour, flavours } from './faults/fault.ts';
import { fillMariadb } from './fill/mariadb.ts';
import { createErp, createLegacyDatabase, fillPostgres } from './fill/postgres.ts';
import { legacyOf } from './legacy.ts';
import { readPlan } from './testing/fill-erp.ts';
import { lookupsFor, runPlan } from './testing/run-plan.ts';
import { withDatabase } from './with-database.ts';

let server: TestPostgres;
beforeAll(async () => {
  server = await startPostgres();
}, 60_000);
afterAll(() => server.stop());

type Old = Legacy & { digest: (table: string) => Promise<string> };

const oldPostgres = async (legacy: ReturnType<typeof legacyOf>): Promise<Old> => {
  const connectionString = await createLegacyDatabase(server.url, 'erp2009');
  await fillPostgres(connectionString, legacy);
  const encoding = 'gb18030';
  const source = await postgresSource({ connectionString, encoding });
  const client = await openSession({ connectionString, name: 'test', schema: 'public' });
  const run = (sql: string) => textRows(client, sql);
  return {
    run,
    source,
    writer: () => postgresWriter({ connectionString, encoding }),
    dialect: async () => rawPostgresDialect(encoding),
    digest: async (table) => {
      const [row] = await run(
        `SELECT md5(string_agg(line, '' ORDER BY line)) FROM (SELECT md5(convert_to(t::text, 'SQL_ASCII')) AS line FROM ${table} t) AS lines`,
      );
      return row?.[0] ?? '';
    },
    stop: async () => {
      await client.end();
      await source.close();
    },
  };
};

const oldMariadb = async (legacy: ReturnType<typeof legacyOf>): Promise<Old> => {
  const maria = await startMariadb();
  const connectionString = maria.url();
  await fillMariadb({ uri: connectionString }, legacy);
  const source = await mysqlSource({ connectionString, encoding: 'utf-8' });
  const { client } = await openMysql(connectionString);
  const run = (sql: string) => mysqlRows(client, sql);
  return {
    run,
    source,
    writer: () => mysqlWriter({ connectionString, encoding: 'utf-8' }),
    dialect: () => mysqlDialect(connectionString),
    digest: async (table) => (await run(`CHECKSUM TABLE ${table}`))[0]?.[1] ?? '',
    stop: async () => {
      await endSession(client);
      await source.close();
      await maria.stop();
    },
  };
};

const begin = async (flavour: Flavour) => {
  const legacy = legacyOf({ rows: 6_000, seed: 7, flavour, faults: 'default' });
  const old = await (flavour === 'postgres' ? oldPostgres(legacy) : oldMariadb(legacy));
  const plan: Plan = await readPlan(flavour);
  const admin = await openSession({ connectionString: server.url, name: 'test' });
  await admin.query(`CREATE DATABASE erp_${flavour}`);
  await admin.end();
  const url = withDatabase(server.url, `erp_${flavour}`);
  await createErp(url);
  await runPlan(plan, old.source, url);
  const target: pg.Client = await openSession({ connectionString: url, name: 'test', schema: 'public' });
  const schema = await old.source.introspect();
  const { irreversible = [], source } = plan;
  const specs = [];
  for (const table of plan.tables)
    specs.push({
      table,
      irreversible,
      lookups: await lookupsFor(table, schema, old.source),
      timeZone: source.timeZone,
    });
  const way = await WayBack.begin({ target, urls: { target: url } }, old, 'M-1', specs);
  return { old, way, target, plan };
};

for (const flavour of flavours) {
  const skipped = flavour === 'mariadb' && mariadbMissing;
  describe.skipIf(skipped)(flavour === 'mariadb' ? mariadbTitle(flavour) : flavour, () => {
    let world: Awaited<ReturnType<typeof begin>>;
    beforeAll(async () => {
      world = await begin(flavour);
    }, 120_000);
    afterAll(async () => {
      await world.target.end();
      await world.old.stop();
    });
    const held = () => listLaterWrites(world.target, { run: 'M-1', state: 'held', limit: 20 });

    test('rows that are written as they were change nothing in the old system, whatever was mended', async () => {
      const { old, way, target, plan } = world;
      const digests = async () => {
        const all: string[] = [];
        for (const { from } of plan.tables) all.push(await old.digest(from));
        return all;
      };
      const before = await digests();
      for (const { to, columns } of plan.tables) {
        const column = columns.at(-1)?.to;
        await target.query(`UPDATE "${to}" SET "${column}" = "${column}" WHERE ctid < '(3,0)'`);
      }
      await way.carry({ limit: 500 });
      expect(await held()).toEqual([]);
      expect(await digests()).toEqual(before);
      expect(await way.faults()).toEqual([]);
    }, 120_000);

    test('a day’s work goes back', async () => {
      const { old, way, target } = world;
      for (const sql of [
        "UPDATE item SET name = name || '（新）', price = price + 0.25, enabled = NOT enabled WHERE item_no IN (SELECT item_no FROM item ORDER BY item_no LIMIT 20)",
        "INSERT INTO item SELECT 'NEW-1', '无菌敷料', specification, model, 3, unit_code, NULL, standard, NULL, 720, 9.5, flags, true, '2026-11-02', NULL FROM item LIMIT 1",
        "INSERT INTO lot SELECT 'NEW-1', '批-1', '2026-10-01', '2028-10-01', NULL, 'released'",
        "INSERT INTO delivery SELECT 'DN-NEW', customer_no, warehouse_code, '2026-11-03', 'posted', user_id, '加急' FROM delivery LIMIT 1",
        "INSERT INTO delivery_line VALUES ('DN-NEW', 1, 'NEW-1', 3, 12.5)",
        "INSERT INTO delivery_line_lot VALUES ('DN-NEW', 1, 1, 'NEW-1', '批-1', 1), ('DN-NEW', 1, 2, 'NEW-1', '批-1', 2)",
        "UPDATE delivery_line_lot SET quantity = quantity + 1 WHERE delivery_no = 'DN-NEW' AND seq = 2",
        "UPDATE customer SET contact = '王芳', phone = NULL WHERE customer_no IN (SELECT customer_no FROM customer ORDER BY name LIMIT 5)",
        'DELETE FROM bom_line WHERE parent_no IN (SELECT parent_no FROM bom_line ORDER BY parent_no LIMIT 1)',
        "INSERT INTO voucher SELECT max(id) + 1, '202611', 1, '2026-11-03', min(user_id), '结转' FROM voucher",
        'INSERT INTO voucher_entry SELECT v.id, 1, a.account_no, 10, 0, NULL FROM (SELECT max(id) AS id FROM voucher) v, (SELECT account_no FROM account LIMIT 1) a',
        "UPDATE supplier SET licence_until = '2030-01-01' WHERE supplier_no = (SELECT supplier_no FROM supplier ORDER BY supplier_no LIMIT 1)",
        "UPDATE serial SET status = 'scrapped' WHERE serial_no IN (SELECT serial_no FROM serial ORDER BY serial_no LIMIT 7)",
      ])
        await target.query(sql);
      await way.carry({ limit: 500 });
      expect(await held()).toEqual([]);
      expect(await way.faults()).toEqual([]);
      const lots: unknown[] = [];
      const line = { table: 'sal_delivery_line', columns: ['lots'], key: [], where: "dlv_no = 'DN-NEW'" };
      for await (const batch of old.source.read(line, {}, new AbortController().signal))
        batch.each((row) => lots.push(...row));
      expect(lots).toEqual(['批-1=1.000000\n批-1=3.000000']);
      expect((await countLaterWrites(target, 'M-1')).every(({ state }) => state === 'carried')).toBe(true);
    }, 120_000);
  });
}
