/**
 * Exported sheets go into an ERP on MariaDB in three trial loads, from the Chinese console. The customer's owner signs the
 * reconciliation from her mail, and plain SQL confirms it.
 */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { endSession, openSession, textRows } from '@perennial/connectors/database/mysql/session';
import { startMariadb } from '@perennial/connectors/testing/mariadb';
import { afterAll, expect, test } from 'vitest';
import { fillIn, submit } from '../console/setup.ts';
import { addCustomer } from '../small-team/daily-work.ts';
import { customers, mapping, materials, schema, stock } from '../small-team/go-live-data.ts';
import { enrolOwner, signFromMail } from '../small-team/owner.ts';
import { button, longWait, openForm, pick, sign, startWork } from '../small-team/steps.ts';
import { setUpWorld } from '../small-team/world.ts';

const its = setUpWorld();
const timeout = 600_000;
const mariadb = await startMariadb();
const { client } = await openSession(mariadb.url());
afterAll(() => endSession(client).then(mariadb.stop));
const sql = async (query) => (await textRows(client, query)).map((row) => row.join('|'));
for (const statement of [
  'SET SESSION TRANSACTION READ WRITE',
  'CREATE DATABASE opening CHARACTER SET utf8mb4',
  'USE opening',
  ...schema,
  "CREATE USER migrator IDENTIFIED BY 'Go-live-2027'",
  'GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, TRIGGER, CREATE TEMPORARY TABLES ON opening.* TO migrator',
])
  await sql(statement);

const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex');
const runOf = (page) => /M-\d+/.exec(page.url())[0];
const partners = () => sql('SELECT id, name, owed FROM partner ORDER BY id');
const final = [materials, customers(12_000), stock(true)];

const approveLoad = async () => {
  const no = runOf(its().page);
  await sign(its(), new RegExp(`^${no}.load`), 'qa', 'customer-owner');
  await its()
    .page.getByRole('link', { name: `${no}.reconciliation` })
    .waitFor(longWait);
};

const openAsLead = async (path) => {
  await its().visits.become('lead');
  return its().visits.open(path);
};

const upload = async (root, files) => {
  await root.locator('input[type=file][multiple]').setInputFiles(files);
  const hashes = async () => JSON.stringify(await its().call('GET', '/v1/migration-uploads'));
  for (const { buffer } of files) await expect.poll(hashes).toContain(sha256(buffer));
};

const reloadWith = async (file) => {
  const { page, owner } = its();
  expect((await owner.next('签署或驳回')).subject).toContain('期初对账单');
  const earlier = runOf(page);
  const form = await openForm(page, '重新载入');
  await upload(form, [file]);
  await button(form, '重新载入').click();
  await page.getByRole('link', { name: `替换 ${earlier}` }).waitFor(longWait);
  await approveLoad();
};

test('the unedited draft loads the sheets beside the installer’s rows', { timeout }, async () => {
  await openAsLead('/inbox');
  await addCustomer(its());
  await enrolOwner(its());
  const page = await openAsLead('/inbox');
  await startWork(its(), '数据迁移');
  const form = await openForm(page, '新增凭据');
  await fillIn(form, {
    名称: 'NEW_ERP',
    内容: `mysql://migrator:Go-live-2027@${new URL(mariadb.url()).host}/opening`,
  });
  await submit(form);
  await fillIn(page, { 上传名称: 'sheets' });
  await upload(page, [materials, customers(1_200), stock(false)]);
  await openForm(page, '生成草稿');
  await form.getByText('文件', { exact: true }).click();
  await pick(form, '源端连接', 'upload:sheets');
  await pick(form, '目标库连接', 'NEW_ERP');
  await form
    .locator('input[type=file]')
    .setInputFiles({ name: 'mapping.yaml', mimeType: 'text/yaml', buffer: Buffer.from(mapping) });
  await submit(form);
  await page.getByText(/^0 个错误/).waitFor(longWait);
  await its().inspect('go-live-plan');
  await button(page, '启动迁移').click();
  await page.waitForURL(/M-\d+/);
  await approveLoad();
  expect(await partners()).toEqual(['1|零售客户|7.00', '2|市第一医院|1200.00', '3|合计医疗|800.50']);
});

test('two corrected exports replace the load, and keep its ids', { timeout }, async () => {
  await openAsLead('/migrations/M-1001');
  await reloadWith(final[1]);
  await reloadWith(final[2]);
  expect(await partners()).toEqual(['1|零售客户|7.00', '2|市第一医院|12000.00', '3|合计医疗|800.50']);
  expect(
    await sql(
      'SELECT s.id, warehouse, code, lot FROM stock s JOIN material m ON m.id = material_id ORDER BY 1',
    ),
  ).toEqual(['1|成品仓|01.001|2601', '2|成品仓|01.001|2602', '3|原料仓|01.002|2603']);
});

test('the owner signs a reconciliation that plain SQL confirms', { timeout }, async () => {
  const { call, inspect } = its();
  const page = await openAsLead('/migrations/M-1003');
  const no = runOf(page);
  await signFromMail(
    its(),
    /reconciliation/,
    '旧系统 13,100.50，新系统 12,800.50（按条件筛除 -300.00）',
    '新增 1 条',
  );
  await expect.poll(async () => (await call('GET', `/v1/migrations/${no}`)).state, longWait).toBe('closed');

  const exported = (format) =>
    page.evaluate(async (url) => (await fetch(url)).text(), `/exports/reconciliation.${format}?run=${no}`);
  const text = await exported('json');
  const { totals, files } = JSON.parse(text);
  expect([totals.map(({ sum }) => sum.target).join('|')]).toEqual(
    await sql('SELECT (SELECT sum(owed) FROM partner WHERE id > 1), sum(qty), sum(amount) FROM stock'),
  );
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
  await sql("INSERT INTO partner (name) VALUES ('新客户')");
  expect(await sql('SELECT LAST_INSERT_ID()')).toEqual(['4']);
});
