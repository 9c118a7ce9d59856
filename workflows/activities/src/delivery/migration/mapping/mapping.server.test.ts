import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mappingFacts } from '@perennial/compose/mapping-statement';
import {
  mariadbMissing,
  mariadbTitle,
  startMariadb,
  type TestMariadb,
} from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { aMariadb, aPostgres } from '../testing/target-world.ts';
import { caseFile, mappedRun, planOf, planText } from './testing/mapped-run.ts';

vi.setConfig({ testTimeout: 170_000 });
let postgres: TestPostgres;
let mariadb: TestMariadb;
beforeAll(async () => {
  postgres = await startPostgres();
  if (!mariadbMissing) mariadb = await startMariadb();
}, 120_000);
afterAll(() => Promise.all([postgres?.stop(), mariadb?.stop()]));

const onMariadb = (title: string, body: () => Promise<void>) =>
  test.skipIf(mariadbMissing)(mariadbTitle(title), body);

onMariadb('two tables go into one, and each is verified against its own rows', async () => {
  const old = await aMariadb(mariadb, caseFile('two-into-one.source.mysql.sql'));
  const fresh = await aPostgres(postgres, caseFile('two-into-one.target.sql'));
  const run = await mappedRun(old, fresh, caseFile('two-into-one.plan.yaml'));
  expect(await run.toGo()).toEqual([]);
  expect(await fresh.sql('SELECT * FROM partner ORDER BY 1')).toEqual([
    'C1|甲医院',
    'C2|乙医院',
    'V1|丙材料',
  ]);

  await fresh.sql(
    "INSERT INTO partner VALUES ('X9', 'stray'); UPDATE partner SET name = 'wrong' WHERE code = 'V1'",
  );
  expect((await run.disproofs()).join()).toMatch(/deep.*X9.*deep.*V1/s);
  await fresh.sql(
    "DELETE FROM partner WHERE code = 'X9'; UPDATE partner SET name = '丙材料' WHERE code = 'V1'",
  );

  await old.sql("UPDATE t_customer SET fname = '戊'; UPDATE t_supplier SET fname = '己'");
  expect(await run.step('applyDelta', 'verifyTouched')).toEqual([]);
  await old.sql(
    "TRUNCATE t_supplier; INSERT INTO t_supplier VALUES (2, '丁'); DELETE FROM t_customer WHERE fid = 2",
  );
  expect(await run.cutOver()).toEqual([]);
  expect(await fresh.sql('SELECT code FROM partner ORDER BY 1')).toEqual(['C1', 'V2']);

  await fresh.sql("UPDATE partner SET name = 'later' WHERE code = 'V2'");
  expect(await run.step('applyReverse')).toEqual([]);
  expect(await fresh.sql('SELECT key FROM perennial.later_write')).toEqual(['["V2"]']);
  expect(await run.disproofs(true)).toEqual([]);
});

onMariadb('headers and opening balances follow the source, which needs no view', async () => {
  const old = await aMariadb(mariadb, `${caseFile('new-product.source.mysql.sql')} DROP VIEW v_stock`);
  const fresh = await aPostgres(postgres, caseFile('new-product.target.sql'));
  const text = `${caseFile('new-product.plan.yaml').replace('key: [fitem, flot]', '')}
queries: [{ name: v_stock, sql: "SELECT fitem, flot, sum(fqty) AS fqty FROM t_move GROUP BY 1, 2;" }]`;
  const run = await mappedRun(old, fresh, text);
  expect(await run.toGo()).toEqual([]);

  await old.sql(caseFile('new-product.at-go.sql'));
  expect(await run.step('applyDelta')).toEqual([]);
  expect(await fresh.sql('SELECT count(*) FROM sales_line')).toEqual(['5']);
  expect(await run.step('verifyInvariants')).toContain('verifyInvariants failed');
  expect(await run.step('applyDelta', 'verifyInvariants')).toEqual([]);

  await old.sql(`ALTER TABLE t_sale COMMENT 'x', MODIFY fbill varchar(12) NOT NULL;
    DELETE FROM t_sale WHERE fid IN (1, 3); DELETE FROM t_customer WHERE fid = 2;
    UPDATE t_sale SET fcust = 3 WHERE fbill = 'S1'; UPDATE t_move SET flot = '批2' WHERE fid = 3`);
  expect(await run.cutOver()).toEqual([]);
  expect(await fresh.sql('SELECT * FROM sales_order ORDER BY 1')).toEqual(['S1|C3', 'S3|C3']);
  expect(await fresh.sql('SELECT * FROM opening_stock ORDER BY 1')).toEqual(['1|L1|62', '2|批2|50']);
  expect(await run.disproofs(true)).toEqual([]);

  await old.sql("UPDATE t_sale SET fcust = 1 WHERE fbill = 'S3'; UPDATE t_move SET fqty = 51 WHERE fid = 3");
  expect((await run.disproofs(true)).join()).toMatch(/deep.*sales_order.*deep.*opening_stock/s);
});

const seeded = async () => {
  const old = await aPostgres(postgres, caseFile('seeded-target.source.pg.sql'));
  const fresh = await aPostgres(postgres, caseFile('seeded-target.target.sql'));
  return { old, fresh, run: await mappedRun(old, fresh) };
};
const logins = 'SELECT login FROM app_user ORDER BY 1';

test('the draft names the installer’s rows, which no change overwrites and an abort keeps', async () => {
  const { old, fresh, run } = await seeded();
  expect(run.text).toContain('app_user already has rows, which `existingRows` keeps: admin');
  expect(await run.toGo()).toEqual([]);
  expect(await fresh.sql(logins)).toEqual(['admin', 'qc1', 'store1']);
  expect((await (await mappedRun(old, fresh)).step('probe')).join()).toContain('holds the rows that run');

  await old.sql("INSERT INTO app_user VALUES ('admin', 'Old')");
  await run.step('applyDelta');
  expect(await fresh.sql("SELECT reasons->0->>'rule' FROM perennial.quarantine")).toEqual(['key.collision']);
  await old.sql("DELETE FROM app_user WHERE login = 'admin'");
  expect(await run.step('applyDelta', 'verifyInvariants')).toEqual([]);

  await fresh.sql("UPDATE app_user SET name = 'Edited' WHERE login = 'admin'");
  expect((await run.disproofs()).join()).toContain('1 of 1 were changed or deleted');
  await fresh.sql("UPDATE app_user SET name = 'Typed in'");
  expect(await run.step('stopDelta', 'discardLoad', 'discardLoad')).toEqual([]);
  expect(await fresh.sql("SELECT content->>'name' FROM perennial.discarded_row")).toContain('Typed in');
  expect(await fresh.sql(logins)).toEqual(['admin']);
});

test('a rollback replicates new rows back, and leaves the installer’s rows in the target', async () => {
  const { old, fresh, run } = await seeded();
  expect([...(await run.load()), ...(await run.cutOver()), ...(await run.step('stopDelta'))]).toEqual([]);
  await fresh.sql("UPDATE app_user SET name = 'Edited'; INSERT INTO app_user VALUES ('qc2', 'New')");
  expect(
    await run.step('applyReverse', 'checkReverse', 'freezeTarget', 'verifyReverse', 'stopReverse'),
  ).toEqual([]);
  expect(await old.sql(logins)).toEqual(['qc1', 'qc2', 'store1']);
  expect(await fresh.sql(logins)).toContain('admin');
});

const product = `
  CREATE TABLE country (id int PRIMARY KEY, code text);
  CREATE TABLE party (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, name text, country int REFERENCES country);
  CREATE TABLE balance (id uuid PRIMARY KEY, party int, amount numeric(12, 2));
  CREATE TABLE company (party int REFERENCES party);
  INSERT INTO country VALUES (86, 'CN'), (49, 'DE');
  INSERT INTO party (name, country) VALUES ('Installer', 86);
  INSERT INTO company VALUES (1)`;

const mapping = (query: string): string =>
  planText(`
existingRows: [party]
queries: [{ name: owed, ${query} }]
exclude: [{ reason: Opening balances, tables: [invoice] }]
tables:
  - name: customers
    from: customer
    to: party
    columns:
      - { to: id, value: { newId: [{ from: code }] } }
      - { to: name, value: { from: name } }
      - { to: country, value: { targetLookup: { table: country, by: [code], key: [{ from: land }], value: id } } }
  - name: suppliers
    from: supplier
    to: party
    columns: [{ to: id, value: { newId: [{ from: id }] } }, { to: name, value: { from: name } }]
  - name: balances
    from: owed
    to: balance
    columns:
      - { to: id, value: { newId: [{ from: customer }] } }
      - { to: party, value: { idOf: { table: customers, key: [{ from: customer }] } } }
      - { to: amount, value: { from: amount } }`);

const legacy = `
  CREATE TABLE customer (code text PRIMARY KEY, name text, land text);
  CREATE TABLE supplier (id int PRIMARY KEY, name text);
  CREATE TABLE invoice (id serial PRIMARY KEY, customer text, amount numeric(10, 2));
  INSERT INTO customer VALUES ('1', '甲', 'CN'), ('B"\\', '乙', 'DE'), ('C', '丙', NULL);
  INSERT INTO supplier VALUES (1, '丁');
  INSERT INTO invoice (customer, amount) VALUES ('1', 0.10), ('1', 0.20), ('B"\\', 5)`;
const summed = 'sql: "SELECT customer, sum(amount) AS amount FROM invoice GROUP BY 1"';
const parties =
  'SELECT p.id, name, country, amount FROM party p LEFT JOIN balance b ON b.party = p.id ORDER BY 1';

test('children follow new ids through the freeze, and the application continues after them', async () => {
  const [old, fresh] = [await aPostgres(postgres, legacy), await aPostgres(postgres, product)];
  const run = await mappedRun(old, fresh, mapping(summed));
  expect(await run.toGo()).toEqual([]);
  await old.sql(`INSERT INTO customer VALUES ('D', '戊', 'DE'); DELETE FROM customer WHERE code = 'C';
    INSERT INTO invoice (customer, amount) VALUES ('D', 7); UPDATE supplier SET name = '己'`);
  expect([...(await run.step('freeze')), ...(await run.cutOver())]).toEqual([]);
  await expect(old.sql('DELETE FROM invoice')).rejects.toThrow('frozen');
  expect(await fresh.sql(parties)).toEqual([
    '1|Installer|86|NULL',
    '2|甲|86|0.30',
    '3|乙|49|5.00',
    '5|己|NULL|NULL',
    '6|戊|49|7.00',
  ]);
  expect(await fresh.sql("INSERT INTO party (name) VALUES ('Next') RETURNING id")).toEqual(['7']);
  await fresh.sql("UPDATE country SET code = 'CHN' WHERE id = 86");
  expect(await run.disproofs(true)).toEqual([]);

  await fresh.sql("UPDATE perennial.id_map SET new_id = '9' WHERE name = 'suppliers'");
  expect((await run.disproofs(true)).join()).toMatch(/deep.*party/s);
});

test('files are summed and renumbered, and what cannot be mapped is reported', async () => {
  const url = await mkdtemp(join(tmpdir(), 'mapping-'));
  onTestFinished(() => rm(url, { recursive: true }));
  await writeFile(join(url, 'customer.csv'), 'code,name,land\nA,甲,CN\nB,乙,DE\n');
  await writeFile(join(url, 'supplier.csv'), 'id,name\n1,丁\n');
  await writeFile(join(url, 'invoice.csv'), 'customer,amount\nA,0.1\nB,5\nA,0.20\nZ,1\nZ,n/a\n');
  const fresh = await aPostgres(postgres, `${product}; INSERT INTO country VALUES (37, 'DE')`);
  const run = await mappedRun(
    { kind: 'files', url },
    fresh,
    mapping('from: invoice, groupBy: [customer], sum: [amount]'),
  );
  expect((await run.toGo()).join()).toContain(
    'owed refers to keys that were not loaded from customer, such as "B". Rows of balance.party without a row in party: 1',
  );

  const { jobs, of, job } = run.asking;
  const { rows } = await jobs['list-held']({ ...of, load: 'load', query: { limit: 9 } }, job);
  expect(JSON.stringify(rows)).toMatch(/invalid sum: n\/a.*matches several rows/);
  await fresh.sql('DELETE FROM country WHERE id = 37');
  await jobs['retry-held']({ ...of, rows, by: 'lei', why: 'Duplicate removed' }, job);
  expect(await fresh.sql(parties)).toEqual([
    '1|Installer|86|NULL',
    '2|甲|86|0.30',
    '3|乙|49|5.00',
    '4|丁|NULL|NULL',
  ]);
  expect(await run.disproofs()).toEqual([]);
  expect(await run.step('lastDelta', 'verifyTouched')).toEqual([
    'verifyTouched failed',
    expect.stringContaining('1 by the rule value.decimal'),
  ]);
  expect(await run.step('discardLoad')).toEqual([]);
  expect(await fresh.sql(parties)).toEqual(['1|Installer|86|NULL']);
});

test('mistakes in a mapping are named, and a query cannot write', async () => {
  const [old, fresh] = [await aPostgres(postgres, legacy), await aPostgres(postgres, product)];
  const valid = mapping(summed);
  const run = await mappedRun(old, fresh, valid);
  for (const [text, message] of [
    [mapping('sql: "SELECT nope FROM invoice"'), 'column "nope" does not exist'],
    [mapping('sql: "SELECT 1; DELETE FROM invoice"'), 'single read-only SELECT'],
    [
      mapping('sql: "WITH gone AS (DELETE FROM invoice RETURNING *) SELECT * FROM gone"'),
      'single read-only SELECT',
    ],
    [valid.replace('table: customers', 'table: party'), 'no table of the plan with that name'],
    [valid.replace('{ newId: [{ from: id }] }', '{ from: id }'), 'ids could collide'],
    [valid.replace('table: country, by: [code]', 'table: balance, by: [party]'), 'does not see the rows'],
    [valid.replace('existingRows: [party]', ''), 'list the table under `existingRows`'],
  ] as const) {
    run.plan = planOf(text);
    expect((await run.step('probe')).join()).toContain(message);
  }
  run.plan = planOf(mapping(`sql: "SELECT customer, nextval('invoice_id_seq') AS amount FROM invoice"`));
  await expect(run.step('profile')).rejects.toThrow('read-only transaction');
  expect(await old.sql('SELECT count(*), max(last_value) FROM invoice, invoice_id_seq')).toEqual(['3|3']);
});

test('the lines of a refused header are all quarantined, and written once its parent arrives', async () => {
  const old = await aPostgres(
    postgres,
    "CREATE TABLE flat (bill text NOT NULL, land int); INSERT INTO flat VALUES ('S1', 86), ('S1', 86)",
  );
  const fresh = await aPostgres(postgres, product);
  const run = await mappedRun(
    old,
    fresh,
    planText(`
existingRows: [party]
tables:
  - name: bills
    from: flat
    to: party
    mergeOn: [id]
    columns: [{ to: id, value: { newId: [{ from: bill }] } }, { to: country, value: { from: land } }]`),
  );
  const counts = 'SELECT sum(read), sum(written), sum(quarantined), sum(merged) FROM perennial.chunk';
  expect(await run.load()).toEqual([]);
  await old.sql("INSERT INTO flat VALUES ('S2', 1), ('S2', 1), ('S2', 1)");
  expect(await run.step('lastDelta', 'verifyTouched')).toContain('verifyTouched failed');
  expect(await run.step('applyDelta')).toEqual([]);
  expect(await fresh.sql(counts)).toEqual(['5|1|3|1']);
  await fresh.sql("INSERT INTO country VALUES (1, 'US')");
  expect(await run.step('lastDelta', 'verifyTouched')).toEqual([]);
  expect(await fresh.sql(counts)).toEqual(['5|2|0|3']);

  await old.sql("INSERT INTO flat VALUES ('S1', 49)");
  expect(await run.step('compareAll')).toEqual([]);
  expect(JSON.stringify(run.measured)).toContain('differ from the row they are merged into: 1');
});

test('a business total that differs stops the cutover, and one that cannot be measured stops the run at once', async () => {
  const [old, fresh] = [await aPostgres(postgres, legacy), await aPostgres(postgres, product)];
  const run = await mappedRun(old, fresh, mapping(summed.replace('sum(', 'max(')));
  const total = {
    id: 'owed',
    title: { zh: '应收', en: 'Receivables' },
    source: 'SELECT land, amount FROM invoice JOIN customer ON code = invoice.customer',
    target:
      'SELECT code, amount FROM public.balance b JOIN party p ON p.id = b.party JOIN country c ON c.id = p.country',
  };
  run.plan.verify.totals = [total];
  expect([...(await run.rehearse()), ...(await run.load())]).toEqual([]);
  expect(run.measured.find(({ part }) => part === 'totals')?.totals?.[0]?.rows).toEqual([
    { group: ['CN'], source: '0.30', target: '0.20', difference: '-0.10' },
    { group: ['DE'], source: '5.00', target: '5.00', difference: '0.00' },
  ]);
  expect(mappingFacts('en', run.plan, run.measured)).toContain(
    'Business totals that differed when last measured: owed.',
  );
  expect(await run.cutOver()).toContain('Groups compared: 2; with a difference: 1.');
  expect((await run.disproofs(true)).join()).toContain('total.owed');
  run.plan.verify.totals = [{ ...total, source: { from: 'invoice', groupBy: [], sum: ['nope'] } }];
  expect(await run.step('verifyInvariants')).toContain('verifyInvariants inconclusive');
});
