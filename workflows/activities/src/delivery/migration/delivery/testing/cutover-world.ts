/** The servers and steps of a cutover into MySQL, with the documented privileges. */
import { endSession, openSession, textRows } from '@perennial/connectors/database/mysql/session';
import * as pg from '@perennial/connectors/database/postgres/session';
import { stagingArea } from '@perennial/connectors/database/staging/area';
import { dropDatabase } from '@perennial/connectors/database/staging/databases';
import type { TestMariadb } from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { afterAll, beforeAll, expect, onTestFinished } from 'vitest';
import { aMariadb, aPostgres, type Database } from '../../testing/target-world.ts';
import { deliveryRun } from './delivery-run.ts';

const ofSource = 'SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, TRIGGER';
const ofTarget = `${ofSource}, ALTER, CREATE TEMPORARY TABLES`;

export const checks = 'applyDelta verifyInvariants deliver compareAll checkLoad';
export const beforeFlip = 'freeze barrier lastDelta verifyTouched verifyInvariants setSequences startReverse';
const afterCheck = 'freezeTarget applyReverse verifyReverse';
export const beforeUnflip = `applyReverse checkReverse ${afterCheck}`;
export const backOut = 'unflip returnWrites stopReverse unfreeze';
export const refused = /not in service|takes no writes/;
export const saying = (...texts: string[]) => texts.map((text) => expect.stringContaining(text));

export const leftIn = async ({ sql }: Database) => [
  ...(await sql(
    "SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME LIKE 'perennial%' ORDER BY BINARY TABLE_NAME",
  )),
  ...(await sql(
    "SELECT DISTINCT LEFT(TRIGGER_NAME, 16) FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = DATABASE() AND TRIGGER_NAME LIKE 'perennial%'",
  )),
];
export const ledger = ['alias', 'changed_rows', 'delivered_rows', 'delivery', 'removed_rows'].map(
  (name) => `perennial_${name}`,
);

export const sessionOf = async (url: string) => {
  const { client } = await openSession(url);
  onTestFinished(() => endSession(client));
  await textRows(client, 'SET SESSION TRANSACTION READ WRITE');
  return (sql: string) => textRows(client, sql);
};

/** Starts the servers before the calling suite, and stops them after it. */
export const cutoverWorld = (start: () => Promise<TestMariadb>) => {
  let postgres: TestPostgres;
  let server: TestMariadb;
  let count = 0;
  beforeAll(async () => {
    [postgres, server] = await Promise.all([startPostgres(), start()]);
  }, 600_000);
  afterAll(() => Promise.all([postgres?.stop(), server?.stop()]));

  /** `url` has only these privileges, and `sql` runs as the ERP. */
  const database = async (script: string, privileges: string): Promise<Database & { erpUrl: string }> => {
    const made = await aMariadb(server, script);
    const { host, pathname } = new URL(made.url);
    const name = pathname.slice(1);
    for (const user of [`${name}@'%'`, `${name}@localhost`])
      await made.sql(`CREATE USER ${user} IDENTIFIED BY 'p4ss'; GRANT ${privileges} ON ${name}.* TO ${user}`);
    return { ...made, url: `mysql://${name}:p4ss@${host}/${name}`, erpUrl: made.url };
  };

  const between = async (
    from: string | Database,
    to: string,
    changes: Partial<Plan> = {},
    privileges = ofTarget,
  ) => {
    const old = typeof from === 'string' ? await database(from, ofSource) : from;
    const fresh = await database(to, privileges);
    const another = async (more = changes) => {
      const no = `M-${++count}`;
      const ends = { no, kind: old.kind, source: old.url, target: fresh.url, staging: postgres.url };
      return { no, ...(await deliveryRun(ends, undefined, more, false)) };
    };
    const run = await another();
    const pass = async (names: string, more = {}) => expect(await run.steps(names, more)).toEqual([]);
    const load = async () => {
      expect([...(await run.probe()), ...(await run.rehearse()), ...(await run.copy())]).toEqual([]);
      await pass(checks);
    };
    const cutOver = (fence = 1) => pass(`${beforeFlip} flip smoke`, { fence, frozen: true });
    return {
      old,
      fresh,
      run,
      another,
      pass,
      load,
      cutOver,
      goLive: () =>
        load()
          .then(() => cutOver())
          .then(() => pass('stopDelta')),
      rollBack: async (...accepted: string[]) => {
        expect(await run.steps('applyReverse checkReverse')).toEqual(saying(...accepted));
        await pass(`${afterCheck} unflip unfreeze stopReverse clearStaging`, { rollbackFence: 1 });
      },
      expectEqual: async (...tables: string[]) => {
        for (const table of tables) {
          const sql = `SELECT * FROM ${table} ORDER BY 1`;
          expect(await fresh.sql(sql), table).toEqual(await old.sql(sql));
        }
      },
      side: () => fresh.sql('SELECT side FROM perennial_alias'),
    };
  };

  const stagingOf = (no: string) =>
    stagingArea({ connection: 'built-in' }, async () => postgres.url, { tenant: 'test', no }).url();
  const loseStaging = async (no: string) => {
    const admin = await pg.openSession({ connectionString: postgres.url, name: 'test' });
    await dropDatabase(admin, new URL(await stagingOf(no)).username).finally(() => admin.end());
  };

  const oldPostgres = (script: string) => aPostgres(postgres, script);
  const runBetween = (source: string, target: string) =>
    deliveryRun(
      { no: `M-${++count}`, kind: 'mysql', source, target, staging: postgres.url },
      undefined,
      {},
      false,
    );

  return { between, loseStaging, oldPostgres, runBetween };
};
