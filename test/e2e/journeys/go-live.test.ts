/**
 * Four exported sheets go into an ERP on MariaDB, from the Chinese console, without YAML and with three signatures. Plain
 * SQL confirms the reconciliation. A second customer then reuses the mapping.
 */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { endSession, openSession, textRows } from '@perennial/connectors/database/mysql/session';
import { startMariadb } from '@perennial/connectors/testing/mariadb';
import { afterAll, expect, test } from 'vitest';
import { fillIn, submit } from '../console/setup.ts';
import { addCustomer } from '../small-team/daily-work.ts';
import { customers, materials, receivables, schema, stock } from '../small-team/go-live-data.ts';
import { mapSheets } from '../small-team/map-sheets.ts';
import { enrolOwner, signFromMail } from '../small-team/owner.ts';
import { button, longWait, menuEntry, openForm, pick, sign, startWork } from '../small-team/steps.ts';
import { setUpWorld } from '../small-team/world.ts';
import { inboxOf } from '../vendor/inbox.ts';

const its = setUpWorld();
const timeout = 600_000;
const mariadb = await startMariadb();
const { client } = await openSession(mariadb.url());
afterAll(() => endSession(client).then(mariadb.stop));
const sql = async (query) => (await textRows(client, query)).map((row) => row.join('|'));
await sql('SET SESSION TRANSACTION READ WRITE');
await sql("CREATE USER migrator IDENTIFIED BY 'Go-live-2027'");
for (const name of ['second', 'first'])
  for (const statement of [
    `CREATE DATABASE ${name} CHARACTER SET utf8mb4`,
    `USE ${name}`,
    ...schema,
    `GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, TRIGGER, CREATE TEMPORARY TABLES ON ${name}.* TO migrator`,
  ])
    await sql(statement);

const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex');
const runOf = (page) => /M-\d+/.exec(page.url())[0];
const recordOf = (no) => its().call('GET', `/v1/migrations/${no}`);
const partners = () => sql('SELECT mc, owed FROM erp_partner ORDER BY bm');
const final = [materials, customers, receivables(12_000), stock('01.002')];

const openAsLead = async (path) => {
  await its().visits.become('lead');
  return its().visits.open(path);
};

const drop = (root, files) => root.locator('input[type=file][multiple]').first().setInputFiles(files);

const readSheets = async (database, files, earlier) => {
  const { page } = its();
  const form = await openForm(page, '新增凭据');
  await fillIn(form, {
    名称: database.toUpperCase(),
    内容: `mysql://migrator:Go-live-2027@${new URL(mariadb.url()).host}/${database}`,
  });
  await submit(form);
  await drop(page, files);
  await pick(page.locator('#content'), '目标库连接', database.toUpperCase());
  if (earlier) await pick(page.locator('#content'), '沿用已有迁移的映射', earlier);
  await its().inspect('go-live-sheets');
  await button(page, '读取表格').click();
  if (earlier) {
    await expect.poll(() => page.getByLabel('kind 的固定值').inputValue(), longWait).toBe('客户');
    await button(page, '使用这些值').click();
  }
  await button(page, '映射 物料').waitFor(longWait);
};

const start = async () => {
  const { page } = its();
  await page.getByText(/^0 个错误/).waitFor(longWait);
  await its().inspect('go-live-plan');
  await button(page, '启动迁移').click();
  await page.waitForURL(/M-\d+/);
};

const reloadWith = async (file) => {
  const form = await openForm(its().page, '重新载入');
  await drop(form, [file]);
  await button(form, '重新载入').click();
  await form.waitFor({ state: 'detached', ...longWait });
};

const signOffButton = () => button(its().page, '请客户签署对账单');

const loaded = async (no) => {
  await its().page.getByRole('heading', { name: no }).waitFor(longWait);
  await signOffButton().waitFor(longWait);
};

test('four sheets are mapped without YAML, in at most 60 clicks', { timeout }, async ({ annotate }) => {
  await openAsLead('/inbox');
  await addCustomer(its());
  await enrolOwner(its());
  await openAsLead('/inbox');
  const { clicks, fields } = await its().effort(async () => {
    await startWork(its(), '数据迁移');
    await readSheets('first', [materials, customers, receivables(1_200), stock('01.099')]);
    await mapSheets(its());
    await start();
  });
  await annotate(`${clicks} clicks, ${fields} fields`);
  expect(clicks).toBeLessThanOrEqual(60);
});

test('an unknown item is one finding and one mail, with its sheet and row', { timeout }, async () => {
  const page = await openAsLead('/migrations/M-1001');
  const finding = '期初库存 第 6 行："01.099" 未从 物料 载入';
  await page.getByText(finding).waitFor(longWait);
  await its().inspect('go-live-finding');
  expect((await recordOf('M-1001')).blockers).toHaveLength(1);
  await reloadWith(stock());
  await sign(its(), /^M-1001.load/, 'qa');
  const mails = await inboxOf(its().stack, its().people.lead.email).all();
  expect(mails.filter(({ subject }) => subject.includes('M-1001')).map(({ text }) => text)).toEqual([
    expect.stringContaining(finding),
  ]);
});

test('one approval covers the load and both corrections', { timeout }, async () => {
  await signFromMail(its(), /^M-1001.load/, '新系统尚未启用');
  await openAsLead('/migrations/M-1001');
  await loaded('M-1001');
  expect(await partners()).toEqual(['零售客户|7.00', '市第一医院|1500.00', '合计医疗|800.50', '城东诊所|']);
  for (const [no, file] of [
    ['M-1002', receivables(12_000, '应收余额(1).csv')],
    ['M-1003', final[3]],
  ]) {
    await reloadWith(file);
    await loaded(no);
  }
  expect(await partners()).toContain('市第一医院|12300.00');
  expect(
    await sql(`SELECT b.number, b.total, d.name, g.code, r.lot FROM erp_bill_row r JOIN erp_bill b ON b.id = header_id
      JOIN erp_goods g ON g.id = goods_id JOIN erp_depot d ON d.id = depot_id ORDER BY r.lot`),
  ).toEqual([
    '成品仓|2000.00|成品仓|01.001|2601',
    '成品仓|2000.00|成品仓|01.001|2602',
    '原料仓|99.90|原料仓|01.002|2603',
  ]);
});

test('the owner signs a reconciliation that plain SQL confirms', { timeout }, async () => {
  const { call, inspect } = its();
  const page = await openAsLead('/migrations/M-1003');
  const no = runOf(page);
  await signOffButton().click();
  await submit(page.getByRole('dialog'));
  // Her next mail is this one: she was not asked about the wrong loads.
  await signFromMail(its(), /^M-1003.reconciliation/, '13,100.50');
  await expect.poll(async () => (await recordOf(no)).state, longWait).toBe('closed');

  const exported = (format) =>
    page.evaluate(async (url) => (await fetch(url)).text(), `/exports/reconciliation.${format}?run=${no}`);
  const text = await exported('json');
  const { totals, files } = JSON.parse(text);
  const [sums] =
    await sql(`SELECT (SELECT sum(owed) FROM erp_partner WHERE id > 1), (SELECT sum(total) FROM erp_bill),
    (SELECT sum(qty) FROM erp_on_hand), sum(qty), sum(amount) FROM erp_bill_row`);
  expect(totals.map(({ sum }) => sum.target).sort()).toEqual(sums.split('|').sort());
  expect(totals.find(({ zh }) => zh.startsWith('应收余额')).groups).toBe(2);
  expect(files.map((file) => file.sha256).sort()).toEqual(final.map(({ buffer }) => sha256(buffer)).sort());
  expect((await call('GET', `/v1/approvals/${no}.reconciliation.1`)).statement.en).toContain(sha256(text));
  expect(await exported('html')).toContain('已签署');

  await page.getByRole('tab', { name: '期初对账' }).click();
  for (const [name, start] of [
    ['PDF', '%P'],
    ['Excel', 'PK'],
  ]) {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('link', { name: `期初对账单 ${name}` }).click(),
    ]);
    expect((await readFile(await download.path())).toString('latin1', 0, 2)).toBe(start);
  }
  await inspect('go-live-reconciliation');
  const { report } = (await call('GET', `/v1/migrations/${no}/report`)).document;
  expect(report.approvals.map((one) => [one.no, one.signatures.length])).toEqual([
    ['M-1001.load.1', 2],
    [`${no}.reconciliation.1`, 1],
  ]);
  const proof = await call('POST', `/v1/migrations/${no}/prove`, { deep: true });
  expect([proof.verdict, proof.coverage.limits ?? []]).toEqual(['passed', []]);
});

test('a load after the sign-off needs a new approval', { timeout }, async () => {
  await openAsLead('/inbox');
  const { no } = await its().call('POST', '/v1/migrations/M-1003/reload', {});
  await expect
    .poll(async () => (await recordOf(no)).approvals, longWait)
    .toMatchObject([{ gate: 'load', state: 'pending' }]);
});

test('a second customer reuses the mapping, and only confirms its constants', { timeout }, async () => {
  await its().visits.become('administrator');
  const page = await its().visits.open('/inbox');
  await menuEntry(page, '客户').click();
  const form = await openForm(page, '新增客户');
  await fillIn(form, { 客户名称: '仁和器械', 首个站点: '无锡工厂', '(ID|编号|编码)': 'renhe' });
  await pick(form, '服务套餐', '标准');
  await submit(form);

  await openAsLead('/migrations/new?forSite=renhe-site-1');
  await readSheets(
    'second',
    [materials, customers, receivables(500, '应收余额_20270105.csv'), stock('01.002')],
    'M-1003',
  );
  await start();
  const no = runOf(its().page);
  await expect.poll(async () => (await recordOf(no)).phase, longWait).toBe('approval');
  const { rehearsals, terms } = await recordOf(no);
  expect([rehearsals, terms.approvedBy]).toMatchObject([[{ verdict: 'passed', rows: 12 }], undefined]);
});
