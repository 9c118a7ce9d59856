import { createHash } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { aPostgres, type Database, type DraftedRun, draftedRun } from '../testing/target-world.ts';

vi.setConfig({ testTimeout: 170_000 });
let postgres: TestPostgres;
beforeAll(async () => {
  postgres = await startPostgres();
}, 120_000);
afterAll(() => postgres?.stop());

const partyEntry = (name: string, from: string): string => `
  - name: ${name}
    from: ${from}
    to: party
    columns: [{ to: id, value: { newId: [{ from: code }] } }, { to: name, value: { from: name } }]`;

const withDebts = (name = 'customers'): string => `${partyEntry(name, 'customer')}
  - name: debts
    from: owed
    to: debt
    columns:
      - { to: party, value: { idOf: { table: ${name}, key: [{ from: code }] } } }
      - { to: amount, value: { from: amount } }`;

const replacing = (run: DraftedRun, earlier?: DraftedRun): DraftedRun => {
  if (earlier) run.plan = { ...run.plan, replaces: earlier.asking.of.no };
  return run;
};

const world = async () => {
  const old = await aPostgres(
    postgres,
    `CREATE TABLE customer (code text PRIMARY KEY, name text); INSERT INTO customer VALUES ('C1', 'One'), ('C2', 'Two');
     CREATE TABLE supplier (code text PRIMARY KEY, name text); INSERT INTO supplier VALUES ('S1', 'Steel');
     CREATE TABLE owed (code text PRIMARY KEY, amount int); INSERT INTO owed VALUES ('C1', 10), ('C2', 20)`,
  );
  const fresh = await aPostgres(
    postgres,
    `CREATE TABLE party (id serial PRIMARY KEY, name text, note text, created timestamptz DEFAULT now());
     INSERT INTO party (name) VALUES ('Seed');
     CREATE TABLE debt (party int PRIMARY KEY REFERENCES party, amount int);
     CREATE TABLE visit (party int REFERENCES party);
     CREATE TABLE sale (party_id bigint); INSERT INTO sale VALUES (3)`,
  );
  const open = async (entries = withDebts(), earlier?: DraftedRun): Promise<DraftedRun> => {
    const unused = ['customer', 'supplier', 'owed'].filter((name) => !entries.includes(`from: ${name}\n`));
    const text = `
version: 2
name: trial
site: acme-shanghai
source: { kind: postgres, connection: env:OLD }
target: { kind: postgres, connection: env:NEW }
loadOnly: true
approvals: { load: change }
verify: { level: L2 }
existingRows: [party]
exclude: [{ reason: Not in this run, tables: [${unused}] }]
tables:${entries}`;
    return replacing(await draftedRun(old, fresh, 'public', text), earlier);
  };
  return { old, fresh, open };
};

const finish = async (run: DraftedRun): Promise<DraftedRun> => {
  expect(await run.step('probe')).toEqual([]);
  expect(await run.load()).toEqual([]);
  expect(await run.step('setSequences', 'stopDelta')).toEqual([]);
  return run;
};
const parties = (fresh: Database) => fresh.sql('SELECT id, name FROM party ORDER BY id');
const refusal = async (findings: Promise<string[]>): Promise<string> => (await findings).join('\n');

test('reloads keep the ids and the rows of others, also across an abort and a renamed entry', async () => {
  const { old, fresh, open } = await world();
  const first = await finish(await open());
  await finish(await open(partyEntry('suppliers', 'supplier')));
  for (const name of ['customers', 'renamed'])
    expect(await refusal((await open(partyEntry(name, 'customer'))).step('probe'))).toContain(
      `reload ${first.asking.of.no}`,
    );

  await old.sql(
    "UPDATE customer SET name = 'Uno' WHERE code = 'C1'; INSERT INTO customer VALUES ('C0', 'Zero'); DELETE FROM owed WHERE code = 'C2'",
  );
  const second = await open(withDebts(), first);
  expect([...(await second.step('probe')), ...(await second.rehearse())]).toEqual([]);
  expect(await parties(fresh)).toEqual(['1|Seed', '2|One', '3|Two', '4|Steel']);
  await finish(second);
  const corrected = ['1|Seed', '2|Uno', '3|Two', '4|Steel', '5|Zero'];
  expect(await parties(fresh)).toEqual(corrected);
  const replaced = [
    { table: 'party', added: 1, changed: 1, removed: 0, unchanged: 1 },
    { table: 'debt', added: 0, changed: 0, removed: 1, unchanged: 1 },
  ];
  expect(second.measured.filter(({ part }) => part === 'replaced')).toMatchObject([
    { load: 'rehearsal-1', replaced },
    { load: 'load', replaced },
  ]);
  expect(
    await fresh.sql(
      "SELECT content->>'name' FROM perennial.replaced_row WHERE target_table = 'party' ORDER BY 1",
    ),
  ).toEqual(['One', 'Two']);

  const third = await open(withDebts(), second);
  expect(await third.step('probe', 'startDelta', 'startDelta', 'stopDelta', 'discardLoad')).toEqual([]);
  const fourth = await finish(await open(withDebts('clients'), third));
  expect(await parties(fresh)).toEqual(corrected);
  expect((await fourth.prove()).results.filter(({ verdict }) => verdict !== 'passed')).toEqual([]);
});

test('a reload stops while users have changed the rows or refer to them', async () => {
  const { fresh, open } = await world();
  const second = await open(withDebts(), await finish(await open()));
  for (const [change, undo, reason] of [
    ["UPDATE party SET note = 'VIP' WHERE id = 2", 'UPDATE party SET note = NULL', 'party were changed'],
    ['DELETE FROM debt WHERE party = 2', 'INSERT INTO debt VALUES (2, 10)', 'debt were changed'],
    ['INSERT INTO visit VALUES (2)', 'DELETE FROM visit', 'visit refer to'],
    ['INSERT INTO sale VALUES (2)', 'DELETE FROM sale WHERE party_id = 2', 'sale.party_id refer to'],
    [
      `INSERT INTO perennial.alias VALUES ('erp', 'target', 'test/${second.plan.replaces}/load', 1)`,
      'DELETE FROM perennial.alias',
      'in service',
    ],
  ] as const) {
    await fresh.sql(change);
    for (const step of ['probe', 'startDelta'] as const)
      expect(await refusal(second.step(step))).toContain(reason);
    await fresh.sql(undo);
  }
  await fresh.sql(`CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;
    CREATE TRIGGER keep BEFORE DELETE ON party FOR EACH ROW EXECUTE FUNCTION keep(); ALTER TABLE party ENABLE ALWAYS TRIGGER keep`);
  expect(await refusal(second.step('startDelta'))).toContain('from being deleted');
  expect(await fresh.sql('DROP TRIGGER keep ON party; SELECT count(*) FROM debt')).toEqual(['2']);
  expect(await second.load()).toEqual([]);

  // An unfinished run has no digest, and an earlier release's has no entries either.
  const third = await open(withDebts(), second);
  expect(await third.step('probe')).toEqual([]);
  await fresh.sql('UPDATE debt SET amount = 0');
  expect(await refusal(third.step('probe'))).toContain('of debt were changed');
  await fresh.sql('DELETE FROM perennial.load_entry');
  expect(await refusal(third.step('probe'))).toContain('of debt were changed');
});

test('the check after the signature finds changed, deleted and dropped rows', async () => {
  const { fresh, open } = await world();
  const run = await finish(await open());
  for (const [change, undo] of [
    ['UPDATE debt SET amount = amount + 1', 'UPDATE debt SET amount = amount - 1'],
    ['DELETE FROM debt', 'INSERT INTO debt VALUES (2, 10), (3, 20)'],
    ['ALTER TABLE debt RENAME TO gone', 'ALTER TABLE gone RENAME TO debt'],
  ] as const) {
    await fresh.sql(change);
    expect(await refusal(run.step('checkTarget'))).toMatch(/Rows of debt were changed.*Revert/);
    await fresh.sql(undo);
    expect(await run.step('checkTarget')).toEqual([]);
  }
});

test('the check after the signature finds a row that was entered in the old system, and goes on without that system', async () => {
  const { old, open } = await world();
  const run = await finish(await open());
  for (const step of ['compareAll', 'checkFiles']) expect(await run.step(step)).toEqual([]);
  await old.sql("INSERT INTO customer VALUES ('C3', 'Three')");
  expect(await refusal(run.step('checkFiles'))).toMatch(/source has changed.*customers.*Reload/);
  old.url = old.url.replace(/\/[^/]+$/, '/gone');
  expect(await run.step('checkFiles')).toEqual([]);
  expect(JSON.stringify(run.measured.at(-1).coverage.limits)).toContain('The proof holds as of');
});

test('a reload keeps a later run’s rows in a table that it had to itself, and sees references that a mapping shows', async () => {
  const { fresh, open } = await world();
  await fresh.sql(
    'ALTER TABLE debt DROP CONSTRAINT debt_party_fkey; ALTER TABLE debt RENAME party TO owner; DELETE FROM party',
  );
  const entries = withDebts().replace('{ to: party,', '{ to: owner,');
  const keeping = (run: DraftedRun, ...existingRows: string[]) =>
    Object.assign(run, { plan: { ...run.plan, existingRows } });
  const first = await finish(keeping(await open(entries), 'debt'));
  const suppliers = await finish(await open(partyEntry('suppliers', 'supplier')));
  expect(await first.step('checkTarget')).toEqual([]);
  const before = await parties(fresh);
  const second = keeping(await open(entries, first), 'debt');
  expect(await refusal(second.step('probe'))).toMatch(/another source.*existingRows/);
  await finish(keeping(second, 'debt', 'party'));
  expect(await parties(fresh)).toEqual(before);

  await fresh.sql("INSERT INTO debt SELECT id, 1 FROM party WHERE name = 'Steel'");
  const third = await open(partyEntry('suppliers', 'supplier'), suppliers);
  expect(await refusal(third.step('probe'))).toContain('debt.owner refer to');
});

test('of two runs approved together one loads, and the same data under other names is found', async () => {
  const { old, fresh, open } = await world();
  const [a, b] = [await open(), await open()];
  const results = await Promise.all([refusal(a.load()), refusal(b.load())]);
  expect(results.toSorted()).toEqual(['', expect.stringContaining('migrate reload')]);
  expect(await (results[0] ? a : b).step('stopDelta', 'discardLoad')).toEqual([]);
  expect(await parties(fresh)).toHaveLength(3);
  await old.sql('INSERT INTO supplier SELECT * FROM customer');
  expect(await refusal((await open(partyEntry('copy', 'supplier'))).rehearse())).toContain(
    'would hold data twice',
  );
});

test('a reload creates the tables again, as its own plan defines them', async () => {
  const old = await aPostgres(
    postgres,
    `CREATE TYPE state AS ENUM ('on'); CREATE TABLE item (id serial PRIMARY KEY, state state, parent int REFERENCES item);
     INSERT INTO item (state) VALUES ('on')`,
  );
  const fresh = await aPostgres(postgres);
  const first = await draftedRun(old, fresh);
  const second = replacing(await draftedRun(old, fresh), first);
  for (const run of [first, second]) {
    const { cutover: _, hypercareMs: __, rollback: ___, ...plan } = run.plan;
    run.plan = { ...plan, loadOnly: true };
  }
  await finish(first);
  await old.sql('INSERT INTO item (parent) VALUES (1)');
  await fresh.sql('CREATE VIEW items AS SELECT * FROM item');
  await expect(second.step('probe')).rejects.toThrow('view items depends');
  await fresh.sql('DROP VIEW items');
  expect([...(await second.step('probe', 'profile')), ...(await second.rehearse())]).toEqual([]);
  await finish(second);
  expect(await fresh.sql('SELECT * FROM item ORDER BY id')).toEqual(['1|on|NULL', '2|NULL|1']);
});

test('rehearsed rows name the old key of a missing parent, and only a reload clears them', async () => {
  const { old, open } = await world();
  await old.sql("INSERT INTO owed VALUES ('C9', 5)");
  const run = await open();
  const { jobs, of, job } = run.asking;
  const load = 'rehearsal-1';
  const held = async () => (await jobs['list-held']({ ...of, load, query: { limit: 9 } }, job)).rows;
  const stopAtEnd = async (table: string): Promise<void> => {
    if (table === 'debts') throw new Error('copied');
  };
  await expect(run.rehearse(stopAtEnd)).rejects.toThrow('copied');
  await run.stepWith('prepareRehearsal', { load });
  const rows = await held();
  expect(rows).toMatchObject([{ reasons: [{ message: expect.stringContaining('old key C9') }] }]);
  await expect(jobs['retry-held']({ ...of, rows, by: 'ann', why: 'fixed' }, job)).rejects.toMatchObject({
    code: 'migration.refused',
  });
  await run.stepWith('prepareRehearsal', { load, reloads: 1 });
  expect(await held()).toEqual([]);
});

test('a changed, added or removed file stops a version 3 plan, and limits the proof of an older one', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'reload-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const csv = 'code,name\nA,One\n';
  await writeFile(join(folder, 'item.csv'), csv);
  await writeFile(join(folder, 'item.columns'), '{}');
  const fresh = await aPostgres(postgres, 'CREATE TABLE item (code text PRIMARY KEY, name text)');
  const run = await draftedRun({ kind: 'files', url: folder }, fresh);
  expect(await run.step('probe')).toEqual([]);
  expect(run.measured.find(({ part }) => part === 'files')?.files).toContainEqual({
    name: 'item.csv',
    bytes: csv.length,
    sha256: createHash('sha256').update(csv).digest('hex'),
  });
  await writeFile(join(folder, 'item.csv'), csv.replace('One', 'Two'));
  await writeFile(join(folder, 'more.csv'), csv);
  await rm(join(folder, 'item.columns'));
  for (const step of ['startDelta', 'compareAll', 'deliver', 'checkFiles', 'freeze'] as const)
    expect(await refusal(run.step(step))).toMatch(/item.columns, item.csv, more.csv.*Reload/);

  await rm(join(folder, 'more.csv'));
  run.plan = { ...run.plan, version: 2 };
  expect(await run.load()).toEqual([]);
  expect(run.measured.findLast(({ part }) => part === 'scope')?.coverage?.limits[0]?.evidence).toContain(
    'item.csv',
  );
  run.plan = { ...run.plan, version: 3 };
  expect((await run.prove()).results.find(({ id }) => id === 'files')?.verdict).toBe('failed');
});
