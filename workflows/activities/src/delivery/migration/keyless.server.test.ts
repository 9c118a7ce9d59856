/** A log without any key, whose rows repeat: from its draft to the proof while the new system is in service. */
import { textRows } from '@perennial/connectors/database/postgres/session';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { connections, createDatabase, draft } from './testing/drafted.ts';
import { stepsOf } from './testing/run-steps.ts';

let server: TestPostgres;
let made = 0;
beforeAll(async () => {
  server = await startPostgres();
});
afterAll(() => server?.stop());

const asker = { tenant: 'test', id: 'job' };
const logs = 'SELECT item, said, n FROM log ORDER BY 1, 2, 3';

/** The new system rejects negative numbers and has two log partitions. The items have no capture either. */
const loaded = async (more = '') => {
  made += 1;
  const [old, fresh] = [
    await createDatabase(server, `old_${made}`),
    await createDatabase(server, `new_${made}`),
  ];
  onTestFinished(async () => void (await Promise.all([old.client.end(), fresh.client.end()])));
  await old.client.query(`
    CREATE TABLE item (id int PRIMARY KEY, n int); INSERT INTO item VALUES (1, 0), (2, 0), (3, 0);
    CREATE TABLE log (item int, said text, n int);
    INSERT INTO log SELECT 1 + i % 3, CASE WHEN i % 2 = 0 THEN '' END, 0 FROM generate_series(1, 600) i; ${more}`);
  await fresh.client.query(`
    CREATE TABLE item (id int PRIMARY KEY, n int CHECK (n >= 0));
    CREATE TABLE log (item int REFERENCES item, said text, n int CHECK (n >= 0)) PARTITION BY LIST (item);
    CREATE TABLE log_1 PARTITION OF log FOR VALUES IN (1); CREATE TABLE log_rest PARTITION OF log DEFAULT`);
  const urls = { [connections.source]: old.url, [connections.target]: fresh.url };
  const plan = await draft('postgres', urls);
  const run = stepsOf(
    { ...plan, tables: plan.tables.map((one) => ({ ...one, delta: { by: 'none' } })) },
    urls,
  );
  const { jobs, of } = run;
  const settling = { ...of, by: 'lei', why: 'mistyped' };
  const held = async () =>
    (await jobs['list-held']({ ...of, query: { state: 'open', limit: 9 } }, asker)).rows;
  return {
    old: old.client,
    fresh: fresh.client,
    run,
    held,
    findings: await run.load(),
    /** Fixes each table's first quarantined row with the number 7 and waives the rest. */
    settle: async (): Promise<void> => {
      for (const [row] of Map.groupBy(await held(), ({ table }) => table).values())
        if (row) await jobs['fix-held']({ ...settling, row, values: { n: '7' } }, asker);
      await jobs['waive-held']({ ...settling, rows: await held(), approval: 'A-1' }, asker);
    },
    /** Returns the checks that do not pass. */
    prove: async (inService?: { ended: boolean }): Promise<string[]> => {
      const { results } = await jobs.prove({ ...of, ...(inService && { inService }) }, asker);
      return results
        .filter(({ verdict }) => verdict !== 'passed')
        .flatMap(({ evidence }) => evidence.split('\n'));
    },
  };
};

/** One of a hundred identical rows. */
const oneRow = 'item = 1 AND ctid = (SELECT ctid FROM log WHERE item = 1 AND said IS NULL AND n = 0 LIMIT 1)';

test('equal rows all arrive, and one of them that differs by a NULL alone is named', async () => {
  const { old, fresh, findings, prove } = await loaded();
  expect(findings).toEqual([]);
  expect(await textRows(fresh, logs)).toEqual(await textRows(old, logs));
  await fresh.query(`UPDATE log SET said = '' WHERE ${oneRow}`);
  expect(await prove()).toEqual([
    '1 of 1 checksums of log differ.',
    'The row 1, , 0 of log exists only in the target.',
    'The row 1, \\N, 0 of log is missing in the target.',
  ]);
});

test('what changed since the copy comes behind the freeze, with what it refers to; a session that dies there leaves nothing', async () => {
  const { old, fresh, run } = await loaded();
  await old.query(`INSERT INTO item VALUES (4, 0); INSERT INTO log VALUES (4, '新', 1), (4, '新', 1), (2, '', 0);
    DELETE FROM log WHERE item = 3 OR ${oneRow}; DELETE FROM item WHERE id = 3`);
  // Once, when rows were deleted and the first new one is written.
  await fresh.query(`CREATE SEQUENCE tries; CREATE FUNCTION die() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
      IF nextval('public.tries') = 1 THEN PERFORM pg_terminate_backend(pg_backend_pid()); END IF; RETURN NEW; END $$;
    CREATE TRIGGER die BEFORE INSERT ON log FOR EACH ROW EXECUTE FUNCTION die()`);
  expect(await run.last()).toEqual([]);
  expect(await textRows(fresh, 'SELECT last_value FROM tries')).toEqual([['4']]);
  for (const rows of [logs, 'TABLE item ORDER BY id'])
    expect(await textRows(fresh, rows)).toEqual(await textRows(old, rows));
});

test('what was corrected or waived stays so, row by row; one more of the kind is held back until somebody decides', async () => {
  const bad = "INSERT INTO log VALUES (1, 'bad', -1)";
  const { old, fresh, run, held, settle } = await loaded(
    `${bad}; ${bad}; INSERT INTO log VALUES (2, 'gone', -1)`,
  );
  await settle();
  await old.query(`${bad}; DELETE FROM log WHERE said = 'gone'`);
  expect(await run.last()).toEqual([
    'verifyTouched failed',
    expect.stringContaining('1 by the rule target.23514'),
  ]);
  expect(await held()).toMatchObject([{ decoded: { said: 'bad' } }]);
  await settle();
  expect(await run.last()).toEqual([]);
  expect(await textRows(fresh, 'SELECT said, n, count(*) FROM log WHERE n <> 0 GROUP BY 1, 2')).toEqual([
    ['bad', '7', '2'],
  ]);
});

test('later writes are listed one by one with their values, and account for no row but their own', async () => {
  const { fresh, run, prove } = await loaded();
  expect(await run.reverse('startReverse')).toEqual([]);
  const said = `"a,b)" \\ \t${'长'.repeat(5_000)}`;
  await fresh.query('INSERT INTO log VALUES (2, $1, 1), (2, $1, 1)', [said]);
  await fresh.query(`UPDATE log SET said = '' WHERE ${oneRow}`);
  expect(await prove({ ended: false })).toEqual([]);
  await run.reverse('applyReverse');
  const { writes } = await run.jobs['list-later-writes']({ ...run.of, query: { limit: 9 } }, asker);
  expect(writes).toMatchObject([
    { state: 'listed', row: { item: '2', said, n: '1' } },
    { row: { said } },
    { key: { item: '1', said: null, n: '0' }, row: null },
    { row: { said: '' } },
  ]);
  expect(await prove({ ended: false })).toEqual([]);
  await fresh.query(
    `ALTER TABLE log DISABLE TRIGGER USER; UPDATE log SET said = '' WHERE ${oneRow}; ALTER TABLE log ENABLE TRIGGER USER`,
  );
  const unseen = 'The row 1, , 0 of log exists only in the target.';
  expect((await prove({ ended: false })).slice(1)).toEqual([
    unseen,
    'The row 1, \\N, 0 of log is missing in the target.',
  ]);
  await run.reverse('closeReverse');
  await run.reverse('stopReverse');
  await fresh.query("INSERT INTO log VALUES (3, 'after the end', 1)");
  expect((await prove({ ended: true })).slice(1)).toEqual([unseen]);
});

test('rows that were corrected or waived are no difference beside what users write, with a key or without', async () => {
  const { fresh, run, settle, prove } = await loaded(
    "INSERT INTO item VALUES (8, -1), (9, -1); INSERT INTO log VALUES (1, 'bad', -1), (1, 'bad', -1)",
  );
  await settle();
  await run.reverse('startReverse');
  await fresh.query("INSERT INTO item VALUES (5, 0); INSERT INTO log VALUES (5, 'new', 0)");
  expect(await prove({ ended: false })).toEqual([]);
});
