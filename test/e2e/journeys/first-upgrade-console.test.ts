/** From `perennial init` to three upgrades in the console, with a postponed site, a look at Temporal UI and a failed pilot. */

import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { dayAt } from '@perennial/domain/time/china';
import { soak } from '@perennial/testkit/env';
import { expect, test } from 'vitest';
import { temporalUiText } from '../browser/temporal-ui.ts';
import { fillIn, submit } from '../console/setup.ts';
import { commands, eventually, openWorld, signers } from '../first-upgrade/world.ts';
import { button, longWait, openForm, pick } from '../small-team/steps.ts';

const dayMs = 86_400_000;

const open = ({ steps, visits }, name) => {
  steps.push(name);
  return openForm(visits.desk().page, name);
};

const addPeople = async (world) => {
  const page = await world.visits.become('administrator');
  await world.visits.open('/');
  await page.getByRole('link', { name: '升级向导' }).click();
  await page.getByRole('heading', { name: '升级向导' }).waitFor();
  const form = await open(world, '新增客户');
  await fillIn(form, { 客户名称: '康达医疗', 首个站点: '苏州工厂' });
  await submit(form);
  for (const [i, label] of ['新增组长', '新增质量负责人', '新增客户负责人'].entries()) {
    const { name, email, role } = signers[i];
    await fillIn(await open(world, label), {
      姓名: name,
      邮箱: email,
      ...(role !== 'customer-owner' && { 电子签名培训: '2020-01-06' }),
    });
    await form.locator('button[type=submit]').click();
    await button(form, '完成').click();
  }
  await page.getByText('此步骤由组长完成').first().waitFor();
};

const defineProduct = async (world) => {
  const form = await open(world, '定义产品');
  await pick(form, '数据库类型', 'PostgreSQL');
  await fillIn(form, {
    查询版本: commands.version,
    停止服务: commands.stop,
    启动服务: commands.start,
    安装版本: commands.install,
    升级数据库: commands.migrate,
  });
  await world.inspect('product');
  await submit(form);
};

const connect = async (world, site, label, name) => {
  const { erp, visits } = world;
  const { page } = visits.desk();
  const form = await open(world, label);
  await fillIn(form, {
    '当前版本': '8.1',
    'ERP 在服务器上的目录': erp.folderOf(site),
    'ERP 访问地址': erp.url,
    '数据库所有者': erp.urlOf(site),
  });
  if (site === 'production') {
    await pick(form, '每周维护窗口', ...[...'一二三四五六日'].map((day) => `周${day}`));
    await fillIn(form, { 开始: '00:00', 结束: '24:00' });
  }
  await world.inspect(site);
  await button(form, '保存').click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(form, '下载配置文件').click()]);
  await download.saveAs(join(erp.home, `${site}.json`));
  await button(form, '完成').click();
  world.startAgent(`${site}.json`);
  await page
    .getByRole('group', { name })
    .getByText(/项检查通过，0 项失败/)
    .waitFor(longWait);
};

const startRelease = async (world, version, words) => {
  const form = await open(world, '发布并升级');
  await fillIn(form, { 新版本号: version, 更新内容: '批次效期' });
  await form.locator('input[type=file]').setInputFiles(join(world.erp.home, `${version}.sql`));
  await world.inspect(`release-${version}`);
  await button(form, '生成方案').click();
  await button(form, '开始演练').waitFor();
  await form.getByText(words).waitFor();
  await world.inspect(`draft-${version}`);
  await button(form, '开始演练').click();
  await form.page().waitForURL(/U-\d+/);
};

const postpone = async (world, days) => {
  const page = await world.visits.open('/upgrades/U-1002');
  await page.getByRole('button', { name: '苏州工厂' }).click();
  await open(world, '改期');
  const form = page.getByRole('dialog').filter({ hasText: '最早日期' });
  await fillIn(form, { 最早日期: dayAt(Date.now() + days * dayMs), 原因: '厂长不好说话' });
  await submit(form);
};

/** The founder is also the project manager. */
const expectInTemporalUi = async ({ visits }, no, summary) => {
  await visits.become('administrator');
  const page = await visits.open(`/upgrades/${no}`);
  const link = await page.getByRole('link', { name: /Temporal/ }).getAttribute('href');
  // In a tab of its own, because Temporal UI's script errors are not ours.
  const tab = await page.context().newPage();
  await tab.goto(link);
  await expect.poll(() => temporalUiText(tab), { timeout: 60_000 }).toMatch(summary);
  await tab.close();
};

const addSecondPlant = async ({ erp, call, startAgent }) => {
  const [id, folder] = ['second', erp.folderOf('second')];
  await erp.query('legacy', 'CREATE DATABASE second');
  // The site survey would ask about other databases on the plant's server.
  for (const name of ['legacy', 'successor']) await erp.query(id, `DROP DATABASE ${name}`);
  await erp.query(id, 'CREATE TABLE stock AS SELECT 1 AS quantity');
  await mkdir(folder);
  await writeFile(join(folder, 'VERSION'), '8.3');
  const { customer, installed, maintenance, url } = await call(
    'GET',
    '/v1/registers/sites/customer-1-site-1',
  );
  const row = {
    id,
    name: '无锡工厂',
    customer,
    url,
    maintenance,
    target: { kind: 'agent', id },
    installed: installed.map(({ product, version }) => ({ product, version })),
  };
  await call('PUT', '/v1/registers/sites', { rows: [row], reason: 'new plant' });
  const { config } = await call('POST', '/v1/agents', { id, site: id, folder });
  const file = JSON.stringify({ ...config, secrets: { DATABASE_URL: erp.urlOf(id) } });
  await writeFile(join(erp.home, 'second.json'), file, { mode: 0o600 });
  startAgent('second.json');
  await eventually(() => call('GET', '/v1/agents')).toSatisfy(({ items }) =>
    items.every(({ seenAt }) => seenAt),
  );
};

const retryFailedPilot = async (world) => {
  const { visits, call, erp } = world;
  await visits.become('lead');
  await addSecondPlant(world);
  await visits.open('/upgrades');
  await startRelease(world, '8.4', '沿用 U-1002');
  await world.awaitApproval('U-1003');
  await world.sign('U-1003');
  // A rollback counts as an attempt too.
  const pilotFails = async (attempt) => {
    await eventually(() => call('GET', '/v1/upgrades/U-1003/sites/customer-1-site-1')).toMatchObject({
      attempt,
      state: 'rolled-back',
    });
    await eventually(() => call('GET', '/v1/upgrades/U-1003')).toMatchObject({ state: 'blocked' });
  };
  await pilotFails(2);
  await visits.become('lead');
  const page = await visits.open('/upgrades/U-1003');
  await world.inspect('failed-pilot');
  await button(page, '重试').first().click();
  await submit(page.getByRole('dialog'));
  await pilotFails(4);
  expect(await call('GET', '/v1/upgrades/U-1003/sites/second')).toMatchObject({ state: 'planned' });
  expect([await erp.versionOf('production'), await erp.versionOf('second')]).toEqual(['8.3', '8.3']);
};

test('the first upgrade takes at most 12 forms and commands, and the next release one', {
  timeout: 2_400_000,
}, async ({ annotate }) => {
  const world = await openWorld();
  const { visits, steps, call, inboxes } = world;
  await world.init();
  await addPeople(world);
  await world.acceptInvitations();
  await world.shortenNotice();
  await visits.become('lead');
  await visits.open('/upgrades/setup');
  await defineProduct(world);
  await connect(world, 'staging', '接入测试系统', '测试系统');
  await connect(world, 'production', '接入生产站点', '苏州工厂');
  await world.inspect('setup');
  await startRelease(world, '8.2', '苏州工厂');
  await world.awaitApproval('U-1001');
  await expectInTemporalUi(world, 'U-1001', /停机站点：无.*须由质量负责人.*客户负责人签署.*截止.*下一步/s);
  await world.sign('U-1001');
  await world.expectInstalled('U-1001', '8.2', 41);
  await annotate(`${steps.length} forms and commands, and 2 signatures`);
  expect(steps.splice(0).length).toBeLessThanOrEqual(12);

  await visits.become('lead');
  await visits.open('/upgrades');
  await startRelease(world, '8.3', '沿用 U-1001');
  await world.awaitApproval('U-1002');
  await postpone(world, 7);
  expect(steps).toEqual(['发布并升级', '改期']);
  expect((await inboxes['customer-owner'].next('改期')).text).not.toContain('厂长');
  await world.inspect('postponed');
  await world.sign('U-1002', ['qa']);
  await expectInTemporalUi(world, 'U-1002', /须由客户负责人签署.*下一步：.*苏州工厂 已改期至/s);
  await world.sign('U-1002', ['customer-owner']);
  expect((await inboxes['customer-owner'].next('实施变更：升级至 8.3')).text).toContain(
    '苏州工厂 的升级已改期至',
  );
  await eventually(() => call('GET', '/v1/upgrades/U-1002/sites/customer-1-site-1')).toHaveProperty('window');
  expect(await world.erp.versionOf('production')).toBe('8.2');

  await visits.become('lead');
  await postpone(world, 0);
  await world.expectInstalled('U-1002', '8.3', 141);
  if (soak) await retryFailedPilot(world);
  expect(world.faults).toEqual([]);
});
