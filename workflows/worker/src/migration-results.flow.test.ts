/** Small databases, each with one trap, migrated by their drafted plans. Plain SQL reads the results. */

import {
  caseFile,
  planOf,
  planText,
} from '@perennial/activities/delivery/migration/mapping/testing/mapped-run';
import {
  mariadbDatabase,
  postgresDatabase,
  type TestDatabase,
} from '@perennial/activities/delivery/migration/testing/least-privileged';
import { MysqlWorld } from '@perennial/connectors/database/testing/mysql-world';
import { mariadbMissing, mariadbTitle } from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { type FlowWorld, startFlowWorld } from './testing/flow-world.ts';
import { type Drafting, openDrafted } from './testing/migration/unedited.ts';

vi.setConfig({ testTimeout: 170_000 });
const secrets = new Map<string, string>();
let world: FlowWorld;
let server: TestPostgres;
let maria: MysqlWorld;
beforeAll(async () => {
  world = await startFlowWorld('results', { secrets });
  server = await startPostgres();
  if (!mariadbMissing) maria = await MysqlWorld.start();
}, 90_000);
afterAll(async () => {
  await world?.stop();
  await Promise.all([server?.stop(), maria?.stop()]);
});

const postgres = (sql: string) => postgresDatabase(server, sql);
const open = (old: TestDatabase, fresh: TestDatabase, drafting?: Drafting) =>
  openDrafted(world, secrets, [old, fresh], drafting);
const insert = "INSERT INTO orders (note) VALUES ('new') RETURNING id";
const longName = '医疗器械注册证编号以及生产许可证编号的完整说明文字';

test.skipIf(mariadbMissing)(mariadbTitle('cascades, odd keys, long names and unusual types'), async () => {
  const old = await mariadbDatabase(
    maria,
    'CREATE TABLE rep (id int PRIMARY KEY, name varchar(20))',
    'CREATE TABLE cust (id int PRIMARY KEY, rep_id int, FOREIGN KEY (rep_id) REFERENCES rep (id) ON UPDATE CASCADE ON DELETE SET NULL)',
    "INSERT INTO rep VALUES (1, 'Li'), (2, 'Wang'), (3, 'Zhao')",
    'INSERT INTO cust VALUES (10, 1), (20, 2), (30, 3)',
    'CREATE TABLE reading (device int, taken datetime, v int, PRIMARY KEY (device, taken))',
    "INSERT INTO reading VALUES (1, '2024-01-01 08:00:00', 1)",
    'CREATE TABLE orders (id int AUTO_INCREMENT PRIMARY KEY, note varchar(20))',
    "INSERT INTO orders VALUES (1, 'old')",
    'CREATE TABLE unused (id int PRIMARY KEY, a int, b int, KEY (a), KEY (b))',
    `CREATE TABLE item (id int PRIMARY KEY, flags bit(16), \`${longName}\` varchar(20))`,
    "INSERT INTO item VALUES (1, 300, '国械注准')",
    "CREATE TABLE host (id int PRIMARY KEY, tags set('red', 'dark blue'), ip varchar(40), at point)",
    "INSERT INTO host VALUES (1, 'red,dark blue', '2001:DB8:0:0::1', point(121.47, 31.23))",
    'CREATE SEQUENCE invoice_no NOCACHE',
    'SELECT NEXTVAL(invoice_no)',
  );
  const fresh = await postgres(`CREATE TABLE rep (id int PRIMARY KEY, name text);
    CREATE TABLE cust (id int PRIMARY KEY, rep_id int);
    CREATE TABLE reading (device int, taken timestamp, v int, PRIMARY KEY (device, taken));
    CREATE TABLE orders (id serial PRIMARY KEY, note varchar(20));
    CREATE TABLE unused (id int PRIMARY KEY, a int, b int);
    CREATE TABLE item (id int PRIMARY KEY, flags int, "${longName}" text);
    CREATE TYPE tag AS ENUM ('red', 'dark blue');
    CREATE TABLE host (id int PRIMARY KEY, tags tag[], ip inet, at point);
    CREATE SEQUENCE invoice_no`);
  const run = await open(old, fresh);
  await run.toGo();
  await old.run('UPDATE rep SET id = 101 WHERE id = 1', 'DELETE FROM rep WHERE id = 2');
  await run.cutOver();
  expect(await fresh.run('TABLE cust ORDER BY 1')).toEqual([
    ['10', '101'],
    ['20', null],
    ['30', '3'],
  ]);
  expect(await fresh.run('TABLE item')).toEqual([['1', '300', '国械注准']]);
  expect(await fresh.run('TABLE host')).toEqual([
    ['1', '{red,"dark blue"}', '2001:db8::1', '(121.47,31.23)'],
  ]);
  expect(await fresh.run("SELECT nextval('invoice_no')")).toEqual([['2']]);
  expect(await fresh.run("INSERT INTO reading VALUES (1, '2024-01-02 08:00:00', 2)", insert)).toEqual([
    ['2'],
  ]);
  expect(await run.disproofs()).toEqual([]);
  await run.rollBack();
  expect(await old.run('SELECT v FROM reading ORDER BY 1')).toEqual([['1'], ['2']]);
  expect(await old.run(insert)).toEqual([['3']]);
  expect(await old.run('SELECT NEXTVAL(invoice_no)')).toEqual([['3']]);
});

test('sequences, a second schema, a view and a trigger that stamps rows', async () => {
  const ddl = `CREATE SEQUENCE order_no; CREATE SEQUENCE invoice_no;
    CREATE TABLE orders (id int PRIMARY KEY DEFAULT nextval('order_no'), note text);
    CREATE SCHEMA sales;
    CREATE TABLE sales.invoice (id serial PRIMARY KEY, order_id int REFERENCES orders, total numeric);
    CREATE TABLE "price.list" (id int PRIMARY KEY);
    CREATE TABLE part (id int PRIMARY KEY, name text, changed timestamptz DEFAULT now(),
      valid tstzrange DEFAULT tstzrange(now(), NULL), seen timestamptz[] DEFAULT ARRAY[now()]);
    CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.changed = now(); RETURN NEW; END';
    CREATE TRIGGER touch BEFORE UPDATE ON part FOR EACH ROW EXECUTE FUNCTION touch();`;
  const old = await postgres(`${ddl} INSERT INTO orders (note) VALUES ('a'), ('b');
    INSERT INTO sales.invoice (order_id, total) VALUES (1, 100); INSERT INTO part VALUES (1, 'a');
    INSERT INTO "price.list" VALUES (1); SELECT setval('invoice_no', 41);
    CREATE VIEW part_name AS SELECT id, upper(name) AS name FROM part`);
  const fresh = await postgres(`${ddl} CREATE TABLE part_name (id int PRIMARY KEY, name text)`);
  const run = await open(old, fresh);
  await run.toGo();
  await old.run(
    "UPDATE part SET name = 'b'",
    'UPDATE sales.invoice SET total = 101',
    'UPDATE "price.list" SET id = 2',
  );
  await run.cutOver();
  for (const table of ['part', 'part_name', 'sales.invoice', '"price.list"'])
    expect(await fresh.run(`TABLE ${table}`), table).toEqual(await old.run(`TABLE ${table}`));
  expect(await fresh.run(insert)).toEqual([['3']]);
  expect(await fresh.run("SELECT nextval('invoice_no')")).toEqual([['42']]);
  const invoice = 'INSERT INTO sales.invoice (order_id) VALUES (3) RETURNING id';
  expect(await fresh.run(invoice)).toEqual([['2']]);
  expect(await run.disproofs()).toEqual([]);
  await fresh.run("INSERT INTO part VALUES (2, 'c')");
  const carried = "SELECT 1 FROM perennial.later_write WHERE name = 'part' AND state = 'carried'";
  await expect.poll(() => fresh.run(carried), { timeout: 60_000 }).toHaveLength(1);
  expect(await run.disproofs()).toEqual([expect.stringMatching(/^deep: View part_name differs/)]);
  await run.rollBack();
  expect([await old.run(insert), await old.run(invoice)]).toEqual([[['4']], [['3']]]);
  expect(await old.run("SELECT nextval('invoice_no')")).toEqual([['43']]);
  expect(await old.run('TABLE part ORDER BY 1')).toEqual(await fresh.run('TABLE part ORDER BY 1'));
});

const item = 'CREATE TABLE item (id int PRIMARY KEY, name text);';
const rows = "INSERT INTO item VALUES (1, 'a'), (2, 'b');";

test('signers and the report see what is excluded, and a column that is added later stops the cutover', async () => {
  const old =
    await postgres(`${item} ${rows} ALTER TABLE item ADD fax text; CREATE SCHEMA audit; CREATE TABLE audit.log (id int);
    CREATE VIEW names AS SELECT name FROM item`);
  const fresh = await postgres(item);
  const refused = await open(old, fresh);
  await expect(refused.toGo()).rejects.toThrow(/item\.fax.*audit\.log/);

  const exclude = [{ reason: 'kept on tape', schemas: ['audit'], columns: ['item.fax'] }];
  const run = await open(old, fresh, { edit: (plan) => ({ ...plan, exclude }) });
  await run.toGo();
  expect(await run.statement('load')).toContain(
    'The rehearsal read 2 rows: 2 written, 0 quarantined, 0 merged. ' +
      'Excluded: schemas audit (kept on tape); columns item.fax (kept on tape). Not carried over: views names.',
  );
  expect(await run.report()).toMatchObject({
    scope: {
      excluded: [{ names: ['audit'] }, { names: ['item.fax'] }],
      notCarried: [{ kind: 'view', names: ['names'] }],
    },
    verification: { comparison: [{ id: 'item', verdict: 'passed' }] },
  });
  await old.run('ALTER TABLE item ADD weight int DEFAULT 1');
  await expect(run.cutOver()).rejects.toThrow(/neither migrated nor excluded: item\.weight/);
});

test('a row that somebody changed in the target is neither proven nor cut over', async () => {
  const [old, fresh] = [await postgres(`${item} ${rows}`), await postgres(item)];
  const run = await open(old, fresh);
  await run.toGo();
  expect(await run.disproofs()).toEqual([]);
  await fresh.run("UPDATE item SET name = 'planted' WHERE id = 2");
  expect(await run.disproofs()).toContainEqual(
    expect.stringMatching(/^deep: .*\nIn the row 2 of item, name is "planted" but should be "b"/),
  );
  await expect(run.cutOver()).rejects.toThrow(/checksums of item differ/);
});

test.skipIf(mariadbMissing)(
  mariadbTitle('another product’s schema, with orders and stock that change before the freeze'),
  async () => {
    const script = (name: string) => caseFile(`new-product.${name}.sql`).trim().split('\n');
    const old = await mariadbDatabase(maria, ...script('source.mysql'));
    const fresh = await postgres(caseFile('new-product.target.sql'));
    const plan = planOf(caseFile('new-product.plan.yaml'));
    plan.verify.totals = [
      {
        id: 'lots',
        title: { zh: '批次库存', en: 'Stock by lot' },
        source: 'SELECT fitem, flot, sum(fqty) FROM t_move GROUP BY 1, 2',
        target: 'TABLE opening_stock',
      },
    ];
    const run = await open(old, fresh, { edit: ({ source, target }) => ({ ...plan, source, target }) });
    await run.toGo();
    expect(await run.statement('load')).toContain('There is no reverse replication');
    await old.run(...script('at-go'));
    await run.cutOver();
    expect(await fresh.run('SELECT (SELECT count(*) FROM sales_order), count(*) FROM sales_line')).toEqual([
      ['3', '5'],
    ]);
    expect(await fresh.run('SELECT qty FROM opening_stock ORDER BY lot')).toEqual([['62'], ['50']]);
    expect(await run.disproofs()).toEqual([]);
    await run.say('finish-hypercare', { reason: 'test' });
    expect(await run.prove()).toEqual({ verdict: 'passed', differences: [], faults: [] });
    expect((await run.report())?.totals).toMatchObject([
      { verdict: 'passed', rows: [{ group: ['1', 'L1'], source: '62', target: '62' }, { target: '50' }] },
    ]);
  },
);

test('headers and lines are migrated while users enter orders for new customers', async () => {
  const old = await postgres(`CREATE TABLE party (name text PRIMARY KEY);
    CREATE TABLE sale (id serial PRIMARY KEY, bill int NOT NULL, party text NOT NULL);
    INSERT INTO party SELECT i FROM generate_series(0, 1000) i;
    INSERT INTO sale (bill, party) SELECT i / 2, i / 2 FROM generate_series(1, 2000) i`);
  const fresh = await postgres(`CREATE TABLE party (id serial PRIMARY KEY, name text);
    CREATE TABLE bill (no int PRIMARY KEY, party int REFERENCES party);
    CREATE TABLE line (id int PRIMARY KEY, bill int REFERENCES bill)`);
  const { tables, exclude } = planOf(
    planText(`
exclude: [{ reason: The application numbers the lines, sequences: [sale_id_seq] }]
tables:
  - { name: lines, from: sale, to: line, columns: [], otherColumns: same-name }
  - name: bills
    from: sale
    to: bill
    mergeOn: ["no"]
    columns: [{ to: "no", value: { from: bill } }, { to: party, value: { idOf: { table: parties, key: [{ from: party }] } } }]
  - { name: parties, from: party, to: party, columns: [{ to: id, value: { newId: [{ from: name }] } }], otherColumns: same-name }`),
  );
  const run = await open(old, fresh, {
    edit: (draft) => ({
      ...draft,
      tables,
      exclude,
      rehearsals: { count: 0 },
      rollback: { strategy: 'truncate' },
    }),
  });
  let isOpen = true;
  const users = async (): Promise<void> => {
    for (let i = 1; isOpen; i++)
      await old
        .run(
          `INSERT INTO party VALUES ('new ${i}'); INSERT INTO sale (bill, party) VALUES (-${i}, 'new ${i}');
        DELETE FROM sale WHERE bill = ${i}; DELETE FROM party WHERE name = '${i}'`,
          'SELECT pg_sleep(0.1)',
        )
        .catch((error: unknown) => expect(String(error)).toContain('deadlock'));
  };
  await Promise.all([
    users(),
    run.toGo().finally(() => {
      isOpen = false;
    }),
  ]);
  await run.cutOver();
  expect(
    await fresh.run(
      'SELECT l.id, no, name FROM line l FULL JOIN bill b ON no = l.bill JOIN party p ON p.id = b.party ORDER BY 1',
    ),
  ).toEqual(await old.run('TABLE sale ORDER BY 1'));
  expect(await run.disproofs()).toEqual([]);
});
