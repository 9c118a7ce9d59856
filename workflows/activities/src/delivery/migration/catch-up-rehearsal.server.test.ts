/** Rehearsals against a source in which orders are being entered. */
import {
  mariadbMissing,
  mariadbTitle,
  startMariadb,
  type TestMariadb,
} from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { aMariadb, aPostgres, type Database, type DraftedRun, draftedRun } from './testing/target-world.ts';

let postgres: TestPostgres;
beforeAll(async () => {
  postgres = await startPostgres();
});
afterAll(() => postgres.stop());

const load = 'rehearsal-1';

/** `remark` has no key. */
const tables = `
  CREATE TABLE buyer (id int PRIMARY KEY);
  CREATE TABLE invoice (id int PRIMARY KEY, buyer int NOT NULL);
  CREATE TABLE line (id int PRIMARY KEY, invoice int NOT NULL);
  CREATE TABLE remark (invoice int NOT NULL)`;

const withKeys = `${tables};
  ALTER TABLE invoice ADD FOREIGN KEY (buyer) REFERENCES buyer;
  ALTER TABLE line ADD FOREIGN KEY (invoice) REFERENCES invoice;
  ALTER TABLE remark ADD FOREIGN KEY (invoice) REFERENCES invoice`;

const order = (id: number): string => `
  BEGIN;
  INSERT INTO buyer VALUES (${id}); INSERT INTO invoice VALUES (${id}, ${id});
  INSERT INTO line VALUES (${id}, ${id}); INSERT INTO remark VALUES (${id});
  COMMIT`;

/** Returns the findings. Orders are entered after each table's copy, and without a pause from then on. */
const rehearseWhileBusy = async (run: DraftedRun, from: Database): Promise<string[]> => {
  let id = 0;
  let isBusy = true;
  let writer: Promise<void> | undefined;
  const enterOrders = async (): Promise<void> => {
    while (isBusy) await from.sql(order(++id));
  };
  const afterTable = async (): Promise<void> => {
    await from.sql(order(++id));
    writer ??= enterOrders();
  };
  try {
    return [...(await run.copyRehearsal(afterTable)), ...(await run.stepWith('checkLoad', { load }))];
  } finally {
    isBusy = false;
    await writer;
  }
};

/** The rules that have rejected rows, and the quarantined rows, by the measurements that signers see. */
const reportedFaults = ({ measured }: DraftedRun): string[] => {
  const latest = new Map(measured.filter(({ part }) => part === 'table').map((one) => [one.table, one]));
  return [...latest.values()].flatMap(({ table, rows, rules = [] }) => [
    ...(rows?.quarantined ? [`${table} ${rows.quarantined}`] : []),
    ...rules.flatMap(({ rule, rejected }) => (rejected > 0 ? `${rule} ${rejected}` : [])),
  ]);
};

const quarantine = "SELECT name, decoded->>'invoice' FROM perennial.quarantine ORDER BY 1";

test.each([{}, { maxPercent: 100 }])(
  'valid orders are not faults, with the thresholds %j',
  async (limits) => {
    const [from, to] = [await aPostgres(postgres, withKeys), await aPostgres(postgres, withKeys)];
    const run = await draftedRun(from, to);
    run.plan.quarantine = limits;
    expect(await rehearseWhileBusy(run, from)).toEqual([]);
    expect(await to.sql(quarantine)).toEqual([]);
    expect(reportedFaults(run)).toEqual([]);
    expect(run.accounts).toContainEqual(expect.objectContaining({ name: 'line', quarantined: 0 }));
    const accounting = run.measured.findLast(({ part }) => part === 'accounting')?.accounting;
    expect(accounting?.rows.map(({ quarantined = 0 }) => quarantined)).toEqual([0, 0, 0, 0]);
  },
);

const expectOnlyOrphans = async (from: Database): Promise<void> => {
  await from.sql('INSERT INTO line VALUES (-1, -7); INSERT INTO remark VALUES (-8)');
  const to = await aPostgres(postgres, withKeys);
  const run = await draftedRun(from, to);
  run.plan.quarantine = { maxPercent: 0, maxTablePercent: 100 };
  expect(await rehearseWhileBusy(run, from)).toEqual([
    'checkLoad failed',
    expect.stringContaining('quarantined 2 of'),
  ]);
  expect(await to.sql(quarantine)).toEqual(['line|-7', 'remark|-8']);
  expect(reportedFaults(run).sort()).toEqual(['line 1', 'remark 1', 'target.23503 1', 'target.23503 1']);
};

test('real orphans are still faults', async () => {
  await expectOnlyOrphans(await aPostgres(postgres, tables));
});

test('a retry passes once the source has the missing parent', async () => {
  const from = await aPostgres(postgres, `${tables}; INSERT INTO invoice VALUES (1, 5)`);
  const run = await draftedRun(from, await aPostgres(postgres, withKeys));
  expect(await run.copyRehearsal()).toEqual([]);
  expect(await run.stepWith('checkLoad', { load })).toContain('checkLoad failed');
  await from.sql('INSERT INTO buyer VALUES (5)');
  expect(await run.stepWith('checkLoad', { load })).toEqual([]);
  expect(reportedFaults(run)).toEqual([]);
});

test('a row whose looked-up value arrived later is not a fault', async () => {
  const from = await aPostgres(postgres, `${tables}; INSERT INTO invoice VALUES (1, 5)`);
  const to = await aPostgres(postgres, tables);
  const run = await draftedRun(from, to);
  const [id, buyer] = [{ from: 'id' }, { from: 'buyer' }];
  const columns = [
    { to: 'id', value: id },
    { to: 'buyer', value: { lookup: { table: 'buyer', key: [buyer], value: 'id' } } },
  ];
  run.plan.tables = run.plan.tables.map((table) =>
    table.name === 'invoice' ? { ...table, columns } : table,
  );
  const addBuyer = async (table: string): Promise<void> => {
    if (table !== 'invoice') return;
    expect(await to.sql("SELECT reasons->0->>'rule' FROM perennial.quarantine")).toEqual(['lookup.missing']);
    await from.sql('INSERT INTO buyer VALUES (5)');
  };
  expect(await run.copyRehearsal(addBuyer)).toEqual([]);
  expect([await to.sql(quarantine), reportedFaults(run)]).toEqual([[], []]);
});

describe.skipIf(mariadbMissing)(mariadbTitle('from MariaDB'), () => {
  let mariadb: TestMariadb;
  beforeAll(async () => {
    mariadb = await startMariadb();
  });
  afterAll(() => mariadb.stop());

  test('only real orphans are faults', async () => {
    await expectOnlyOrphans(await aMariadb(mariadb, tables));
  });
});
