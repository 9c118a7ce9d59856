import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { disproofs, goLive } from './testing/go-live.ts';
import { aPostgres, draftedRun } from './testing/target-world.ts';

vi.setConfig({ testTimeout: 120_000 });
let server: TestPostgres;
beforeAll(async () => {
  server = await startPostgres();
}, 90_000);
afterAll(() => server?.stop());

const invoice = (formula: string): string =>
  `CREATE TABLE invoice (id int PRIMARY KEY, net numeric(12,2), tax numeric(12,2) GENERATED ALWAYS AS (${formula}) STORED)`;

const invoices = async (formula: string) => {
  const old = await aPostgres(server, `${invoice('net * 0.17')}; INSERT INTO invoice VALUES (1, 1000)`);
  const fresh = await aPostgres(server, invoice(formula));
  return { old, fresh, run: await draftedRun(old, fresh) };
};

test('another formula in the target fails the rehearsal, the verification and the proof', async () => {
  const { run } = await invoices('net * 0.13');
  expect((await run.rehearse()).join()).toContain('The target generates tax with other results');
  expect(await run.load()).toContain('verifyTable failed');
  expect((await disproofs(run, false)).join()).toMatch(/"130.00".*"170.00"/);
});

test('once the column is excluded, the target keeps its own formula', async () => {
  const { run, fresh } = await invoices('net * 0.13');
  run.plan = { ...run.plan, exclude: [{ reason: 'New tax rate', columns: ['invoice.tax'] }] };
  await goLive(run);
  expect(await fresh.sql('SELECT tax FROM invoice')).toEqual(['130.00']);
});

test('a formula that differs only for a late row stops the cutover', async () => {
  const { run, old } = await invoices('abs(net) * 0.17');
  expect(await run.load()).toEqual([]);
  await old.sql('INSERT INTO invoice VALUES (2, -100)');
  expect(await run.cutOver()).toContain('verifyTouched failed');
});

test('reverse replication compares what the old system computes', async () => {
  const { run, old, fresh } = await invoices('abs(net) * 0.17');
  expect(await run.load()).toEqual([]);
  await old.sql('UPDATE invoice SET net = 2000');
  expect(await run.cutOver()).toEqual([]);
  await fresh.sql('UPDATE invoice SET net = 100; INSERT INTO invoice VALUES (2, 200)');
  expect(await run.step('applyReverse', 'verifyReverse')).toEqual([]);
  expect(await old.sql('SELECT tax FROM invoice ORDER BY id')).toEqual(['17.00', '34.00']);
  await fresh.sql('UPDATE invoice SET net = -100 WHERE id = 1');
  expect(await run.step('applyReverse', 'checkReverse')).toContain('checkReverse failed');
});

const delivery =
  'CREATE TABLE delivery (code text PRIMARY KEY, doc_no int GENERATED ALWAYS AS IDENTITY UNIQUE)';
const deliver = 'INSERT INTO delivery OVERRIDING SYSTEM VALUE VALUES';
const deliveries = `${delivery}; ${deliver} ('A', 507), ('B', 312), ('C', 900), ('D', 1)`;

test('an identity column outside the key keeps its numbers, in both directions', async () => {
  const [old, fresh] = [await aPostgres(server, deliveries), await aPostgres(server, delivery)];
  const run = await draftedRun(old, fresh);
  await goLive(run, () => old.sql(`DELETE FROM delivery WHERE code = 'D'; ${deliver} ('D', 77)`));
  await fresh.sql("INSERT INTO delivery VALUES ('E')");
  expect(await run.step('applyReverse', 'verifyReverse')).toEqual([]);
  for (const side of [fresh, old])
    expect(await side.sql('SELECT doc_no FROM delivery ORDER BY code')).toEqual([
      '507',
      '312',
      '900',
      '77',
      '901',
    ]);
});
