/**
 * Two plants on MariaDB behind agents, each with two account sets, an MES that keeps writing, an event, its own trigger
 * and view, and a linked folder. One is upgraded, and its twin fails. Plain SQL confirms the report.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mariadbMissing, startMariadb } from '@perennial/connectors/testing/mariadb';
import { soak } from '@perennial/testkit/env';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { filesIn, makeFolder, planOf, releaseOf, startMes } from './sites/common.ts';
import { connectMysql, mysqlState, ownerGrants } from './sites/mysql.ts';
import { eventually, openPlatform } from './sites/platform.ts';

const plants = ['plant', 'twin'];
// The product's pattern for the plant also matches the staging database.
const databases = { stg: ['plant_test'], plant: ['plant', 'plant_002'], twin: ['twin', 'twin_002'] };
const installed = [{ product: 'mini', version: '1.0.0' }];
const busy = ['receipt', 'tick', 'op_log'];

const schema = `CREATE TABLE lot (id int AUTO_INCREMENT PRIMARY KEY, code varchar(20), weight float);
  CREATE TABLE price (id int AUTO_INCREMENT PRIMARY KEY, item varchar(20), yuan decimal(12,2));
  CREATE TABLE receipt (id int AUTO_INCREMENT PRIMARY KEY, code varchar(20), at timestamp(3) DEFAULT now(3));
  CREATE TABLE tick LIKE receipt; CREATE TABLE op_log LIKE receipt;
  INSERT INTO lot (code, weight) VALUES ('批次一', 123456.75), ('L2', 1234567);
  INSERT INTO price (item, yuan) VALUES ('支架', 8800), ('导管', 120)`;

const additions = `CREATE TRIGGER log_receipt AFTER INSERT ON receipt FOR EACH ROW INSERT INTO op_log (code) VALUES (NEW.code);
  CREATE VIEW heavy AS SELECT id, code FROM lot WHERE weight > 200000;
  CREATE EVENT closing ON SCHEDULE EVERY 1 SECOND DO INSERT INTO tick (code) VALUES ('job')`;

/** It exits with 0, so only the comparison can find it. */
const damage = `[ "$PERENNIAL_DB_NAME" = twin ] || {
  sql 'DELETE FROM price; DROP TRIGGER twin.log_receipt; DROP VIEW twin.heavy'
  echo printer=0 >app.conf; rm upload/2025/a.pdf; echo torn >upload/2025/b.pdf; }`;

describe.skipIf(mariadbMissing)('an ordinary site', { timeout: 900_000 }, () => {
  const closing = [];
  const [mes, before] = [{}, {}];
  let [world, admin, upgrade, report] = [];
  const column = async (sql) => (await admin.query(sql)).flat();
  const stateOf = async (id) => ({
    files: await filesIn(join(world.home, id)),
    databases: await Promise.all(databases[id].map((name) => mysqlState(admin, name, busy))),
  });

  beforeAll(async () => {
    const home = mkdtempSync(join(tmpdir(), 'perennial-site-'));
    closing.push(() => rmSync(home, { recursive: true }));
    const server = await startMariadb(['--skip-log-bin', '--event-scheduler', '--default-time-zone=+08:00']);
    admin = await connectMysql(server.url());
    closing.push(server.stop, admin.close);
    const urlOf = (id, account = id) => `mysql://${account}:pw@127.0.0.1:${server.port}/${databases[id][0]}`;
    for (const [id, names] of Object.entries(databases)) {
      await makeFolder(home, id);
      for (const name of names)
        await admin.query(`CREATE DATABASE ${name} CHARSET utf8mb4; USE ${name}; ${schema}`);
      await admin.query(`USE mysql; ${ownerGrants(id, names)}`);
    }
    for (const id of plants) {
      const owner = await connectMysql(urlOf(id));
      await owner.query(additions).finally(owner.close);
      await admin.query(`GRANT SELECT, INSERT ON ${id}.* TO ${id}_mes IDENTIFIED BY 'pw'`);
      mes[id] = startMes(() => connectMysql(urlOf(id, `${id}_mes`)));
      closing.push(mes[id].stop);
    }
    writeFileSync(join(home, 'twin/custom.sh'), damage);
    const rows = [
      { id: 'stg', connection: 'env:STAGING', target: { kind: 'script', folder: join(home, 'stg') } },
      ...plants.map((id) => ({ id, target: { kind: 'agent', id } })),
    ].map((row) => ({ ...row, installed }));
    const agents = Object.fromEntries(plants.map((id) => [id, { secrets: { DATABASE_URL: urlOf(id) } }]));
    world = await openPlatform({ home, rows, agents, settings: { STAGING: urlOf('stg') } }, closing);
    await world.cli('product', 'apply', join(import.meta.dirname, 'sites/product.yaml'));
    await world.call('POST', '/v1/releases', releaseOf('mini'));
    for (const id of plants) before[id] = await stateOf(id);
  }, 400_000);
  afterAll(async () => {
    for (const close of closing.reverse()) await close();
  });

  test('the site test finds what is there, and fails until the other database is excluded', async () => {
    await eventually(() => world.call('POST', '/v1/sites/plant/test', {})).toMatchObject({
      state: 'failed',
      items: expect.arrayContaining([
        expect.objectContaining({
          id: 'survey',
          evidence: expect.stringContaining('other databases in the site survey'),
        }),
      ]),
    });
    const list = await world.cli('site', 'survey', 'plant');
    for (const line of [
      /legacy +Not covered/,
      /plant_002 +Covered/,
      /plant_test +Another site’s/,
      /plant_mes@% +Held/,
      /Connected +plant_mes/,
      /closing +Held/,
      /upload\/2025 +Covered/,
      /app.conf +Covered/,
    ])
      expect(list).toMatch(line);
    expect(await world.cli('--lang', 'zh-CN', 'site', 'survey', 'plant')).toContain('无法区分');
    await expect(world.call('GET', '/v1/sites/plant/survey', undefined, world.owner)).rejects.toThrow('403');
    const exclude = { databases: ['legacy'] };
    await world.addSites(plants.map((id) => ({ id, target: { kind: 'agent', id }, installed, exclude })));
    expect(await world.call('POST', '/v1/sites/plant/test', {})).toMatchObject({ state: 'incomplete' });
  });

  test('the signers learn of it, but of nobody else’s database', async () => {
    upgrade = await world.start(planOf('mini', Object.keys(databases)));
    await eventually(() => upgrade.get()).toMatchObject({
      state: 'closed',
      sites: { 'done': 1, 'rolled-back': 1 },
    });
    report = await upgrade.get('/report');
    const read = async (path) => JSON.stringify(await world.call('GET', path, undefined, world.owner));
    const approval = await read(`/v1/approvals/${upgrade.no}.plan.1`);
    for (const name of ['plant_002', 'plant_mes', 'closing', 'log_receipt', 'heavy'])
      expect(approval).toContain(name);
    const pages = await Promise.all(
      ['', '/report', '/sites/plant'].map((page) => read(`/v1/upgrades/${upgrade.no}${page}`)),
    );
    await world.cli('upgrade', 'report', upgrade.no, '--out', 'report.txt');
    pages.push(readFileSync(join(world.home, 'report.txt'), 'utf8'));
    expect([approval, ...pages].join()).not.toContain('legacy');
  });

  test('both account sets of the plant are upgraded, and nothing else has changed', async () => {
    for (const name of databases.plant) {
      expect(await column(`SELECT item FROM ${name}.price`)).toEqual(['支架', '导管', 'freight']);
      await admin.query(
        `ALTER TABLE ${name}.lot DROP udi; DELETE FROM ${name}.price WHERE id = 3; ALTER TABLE ${name}.price AUTO_INCREMENT = 3`,
      );
    }
    expect(await world.cli('upgrade', 'show', upgrade.no, '--site', 'plant')).toMatch(/ stop .* start /s);
    expect(await stateOf('plant')).toEqual(before.plant);
    expect(report.reported[0].comparison.evidence).toContain(
      'plant_002/price: 1 added, 0 changed, 0 deleted',
    );
    expect(report.reported[0].coverage.sentences).toEqual([
      'Covered databases: plant, plant_002.',
      'Covered configuration files: app.conf.',
      'Covered linked folders and files: upload/2025.',
      expect.stringMatching(/own database objects.*(?=.*closing)(?=.*heavy)(?=.*log_receipt)/),
      expect.stringMatching(/^Excluded databases.*legacy/),
      expect.stringMatching(/^Excluded accounts.*site@%/),
    ]);
  });

  test('the twin is as it was, and its damaged state is in the named copy', async () => {
    expect(await stateOf('twin')).toEqual(before.twin);
    expect(report).toMatchObject({ rollbacks: { attempted: 1, verified: 1 }, losses: [] });
    const { evidence } = await upgrade.site('twin');
    const found = evidence
      .flatMap(({ results }) => results)
      .find(({ verdict }) => verdict === 'failed').evidence;
    for (const name of ['price', 'log_receipt', 'heavy', 'app.conf', 'a.pdf', 'b.pdf'])
      expect(found).toContain(name);
    const { location, caveats } = report.safetyCopies.find(({ site }) => site === 'twin');
    expect(caveats.join()).toMatch(/price: 1 added.*twin_002.price: 0 added, 0 changed, 2 deleted.*a.pdf/);
    expect(readFileSync(join(location, 'database.sql'), 'utf8')).toContain('freight');
  });

  test.each(plants)(
    'at %s, the MES and the event were held when the report says, and lost nothing',
    async (id) => {
      const [hold, ...others] = report.writerHolds.filter(({ site }) => site === id);
      const [from, to] = [hold.from, hold.to].map(Date.parse);
      const held = hold.writers.flatMap(({ state, name }) => (state === 'held' ? name : []));
      expect([held.sort(), others]).toEqual([[`${id}.closing`, `${id}_mes@%`], []]);
      const times = async (table) =>
        (await column(`SELECT unix_timestamp(at) * 1000 FROM ${id}.${table}`)).map(Number);
      for (const table of ['receipt', 'tick'])
        await eventually(async () => Math.max(...(await times(table)))).toBeGreaterThan(to);
      await mes[id].stop();
      const { acknowledged, refused } = mes[id];
      expect(await column(`SELECT code FROM ${id}.receipt`)).toEqual(
        expect.arrayContaining(acknowledged.map(({ code }) => code)),
      );
      // The last one may only have found that its session had been ended.
      expect(refused.slice(0, -1).filter(({ sentAt, at }) => at < from || sentAt > to)).toEqual([]);

      const { steps } = await upgrade.site(id);
      const installedAt = Date.parse(steps.find(({ stage }) => stage === 'apply').at);
      const earlier = [...(await times('receipt')), ...(await times('tick'))].filter(
        (at) => at < installedAt,
      );
      const { comparison, rollback } = report.reported.find(({ site }) => site === id);
      const rows = earlier.length + (rollback ? 8 : 10);
      expect((rollback?.comparison ?? comparison).evidence).toMatch(new RegExp(`\\b8\\b.*\\b${rows}\\b`));
    },
  );

  test.runIf(soak)(
    'a late rollback counts the receipts, keeps the counter, and leaves a newer account set alone',
    async () => {
      await admin.query(
        'CREATE DATABASE plant_003; CREATE TABLE plant_003.lot (id int); GRANT ALL ON plant_003.* TO plant',
      );
      const ids = await column('SELECT id FROM plant.receipt');
      await upgrade.rollBack('--site', 'plant');
      await world.signAll(`${upgrade.no}.rollback-plant.1`, world.lead, world.owner);
      await upgrade.reaches('plant', { state: 'rolled-back', rollback: { verdict: 'passed' } });
      const left = await column('SELECT id FROM plant.receipt');
      const [{ discards }] = (await upgrade.get('/report')).losses;
      expect(discards.join()).toMatch(
        new RegExp(`receipt: ${ids.length - left.length} added.*not rolled back: plant_003`),
      );
      expect(
        (await admin.query("INSERT INTO plant.receipt (code) VALUES ('next')")).insertId,
      ).toBeGreaterThan(Math.max(...ids));
      expect(await column('SHOW TABLES FROM plant_003')).toEqual(['lot']);
    },
  );
});
