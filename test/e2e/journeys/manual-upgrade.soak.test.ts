/**
 * A site with no connection is upgraded by hand, from a Chinese phone, across a restart of the worker. A changed quantity
 * stops it. Later it is rolled back, with a loss that nobody can count.
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { overflowOf } from '../browser/look-over.ts';
import { fillIn, submit } from '../console/setup.ts';
import { amendContract } from '../small-team/contract.ts';
import { addCustomer } from '../small-team/daily-work.ts';
import { enrolOwner, signFromMail, signIn } from '../small-team/owner.ts';
import { button, longWait, openForm, pick, sign, startWork } from '../small-team/steps.ts';
import { publishRelease, version } from '../small-team/upgrade.ts';
import { customer, setUpWorld, sites } from '../small-team/world.ts';
import { linkIn } from '../vendor/inbox.ts';

const its = setUpWorld();
const timeout = 900_000;
const run = '/v1/upgrades/U-1001';
const { production, staging } = sites;
const stock = (quantity) => `\uFEFF批号,数量\r\n20270101,${quantity}\r\n20270102,35\r\n`;

const stateOf = (path) =>
  expect.poll(async () => (await its().call('GET', path)).state, { ...longWait, interval: 1_000 });

const look = async (name) => {
  await its().inspect(name, its().owner.page);
  expect(await overflowOf(its().owner.page)).toBe(0);
};

/** Returns the step's card on the owner's phone. */
const step = async (name) => {
  const card = its().owner.page.getByRole('region', { name, exact: true });
  await card.waitFor(longWait);
  return card;
};

const send = async (card, label = '提交结果') => {
  await button(card, label).click();
  await card.waitFor({ state: 'detached', ...longWait });
};

const pass = async (...names) => {
  for (const name of names) {
    const card = await step(name);
    await card.getByRole('radio').first().check();
    await send(card);
  }
};

const enter = async (name, text) => {
  const card = await step(name);
  await card.getByRole('textbox').first().fill(text);
  await send(card);
};

/** Without `text`, it picks the file as it is. */
const choose = async (card, name, text?) => {
  const path = join(its().stack.dir, name);
  if (text) await writeFile(path, text);
  const read = card.page().waitForResponse(/result-preview/);
  await card.locator('input[type=file]').first().setInputFiles(path);
  await read;
  await card.getByText('共 2 行').waitFor();
};

const upload = async (title, name, quantity = 120) => {
  const card = await step(`${title}：关键数据`);
  await choose(card, name, stock(quantity));
  await send(card);
};

const prepare = async () => {
  await enter('核对版本号', '8.1');
  await pass('登录检查', '备份', '验证备份', '停止应用');
  await upload('上传基准数据', '升级前.csv');
  await pass('停机后备份');
};

const reopen = async (installed) => {
  await pass('启动应用');
  await enter('核对版本号', installed);
  await pass('登录检查');
};

const rollBack = async () => {
  await pass('停止应用');
  await enter('回退前备份', 'D:\\备份\\回退前');
  await pass('还原升级前的数据');
  await upload('上传比对数据', '回退后.csv');
  await reopen('8.1');
};

test('the lead drafts a manual plan, and the customer rehearses it', { timeout }, async () => {
  const { call, visits, owner, inspect } = its();
  await addCustomer(its());
  await enrolOwner(its());
  const [from, to] = [-1, 8].map((hours) => new Date(Date.now() + hours * 3_600_000).toISOString());
  const common = { customer: customer.id, installed: [{ product: 'erp', version: '8.1' }] };
  await call('PUT', '/v1/registers/sites', {
    rows: [
      { ...production, ...common, maintenance: { extra: [{ from, to }] } },
      { ...staging, ...common, staging: true },
    ],
    reason: '登记版本',
  });
  const page = await visits.become('lead');
  await visits.open('/inbox');
  await amendContract(its());
  await owner.next('.version-2.');
  await startWork(its(), '版本升级');
  await publishRelease(its());
  await startWork(its(), '版本升级');
  const form = await openForm(page, '生成草稿');
  await form.getByRole('checkbox', { name: '由人工执行各步骤' }).check();
  await pick(form, '预演站点', staging.name);
  await pick(form, '版本', version);
  await pick(form, '执行角色', '客户负责人');
  await fillIn(form, {
    原因: '启用批次效期管理',
    影响: '停机约一小时',
    升级前后: 'SELECT 批号, 数量 FROM 库存',
  });
  await inspect('manual-draft');
  await submit(form);
  await button(page, '检查').click();
  await page.getByText(/^0 个错误/).waitFor();
  await inspect('manual-plan');
  await button(page, '启动升级').click();
  await page.waitForURL(/U-\d+/);

  await owner.follow(`/sites/${staging.id}`);
  await signIn(its());
  await prepare();
  await pass('安装新版本');
  await upload('上传比对数据', '升级后.csv');
  await reopen(version);
  await rollBack();
  await sign(its(), /^U-\d+\.plan/, 'qa');
  await signFromMail(its(), /plan/, '人工备份', '未核实事项');
});

test('a changed quantity stops the upgrade, across a restart of the worker', { timeout }, async () => {
  const { owner, stack, visits, inspect } = its();
  const { page } = owner;
  const mail = await owner.next(`/sites/${production.id}`);
  expect(`${mail.subject}${mail.text.replace(linkIn(mail), '')}`).not.toMatch(/[a-z]{2}/);
  await page.goto(`${stack.ready.console}/inbox`);
  await page.getByRole('link', { name: '核对版本号' }).waitFor();
  await look('manual-inbox');
  await page.getByRole('link', { name: '核对版本号' }).click();
  await prepare();
  await step('安装新版本');
  await look('manual-install');
  await visits.become('lead');
  await (await visits.open('/upgrades/U-1001')).getByText('等待人工操作').waitFor();
  await inspect('manual-run');

  const { worker } = stack.pids();
  process.kill(worker, 'SIGKILL');
  await vi.waitUntil(() => (stack.pids().worker ?? worker) !== worker, longWait);
  const install = await step('安装新版本');
  await install.getByRole('radio').first().check();
  // Until the worker is back, the form shows an error and she presses again.
  await vi.waitFor(async () => {
    if (await install.isVisible()) await button(install, '提交结果').click({ timeout: 5_000 });
    await install.waitFor({ state: 'detached', timeout: 15_000 });
  }, longWait);

  const card = await step('上传比对数据：关键数据');
  await choose(card, '升级前.csv');
  await button(card, '提交结果').click();
  await card.getByText('先前步骤已上传过').waitFor();
  await look('manual-same-file');
  await upload('上传比对数据', '升级后.csv', 102);
  await page.getByText('升级已停止').waitFor();
  await page.getByText('+ ["20270101","102"]').waitFor();
  await stateOf(`${run}/sites/${production.id}`).toBe('blocked');
  await look('manual-stopped');

  const correction = page.locator('details', { hasText: '更正原因' });
  await correction.locator('summary').click();
  await choose(correction, '重新导出.csv', stock(120));
  await fillIn(correction, { 更正原因: '导错了账套' });
  await send(correction, '提交更正');
  await reopen(version);
  await stateOf(run).toBe('closed');
  await owner.next('由人工执行和确认');
});

test('a late rollback says that its loss is unknown, and the report keeps every result', {
  timeout,
}, async () => {
  const { call, owner, visits } = its();
  await visits.become('lead');
  await visits.open('/upgrades/U-1001');
  await call('POST', `${run}/sites/${production.id}/rollback`, { reason: '价格有误', now: true });
  await sign(its(), /rollback/, 'lead');
  await signFromMail(its(), /rollback/, '无法统计', '人工备份');
  await owner.follow(`/sites/${production.id}`);
  await rollBack();
  await stateOf(`${run}/sites/${production.id}`).toBe('rolled-back');
  const {
    reported: [site],
    losses,
    rollbacks,
  } = await call('GET', `${run}/report`);
  expect(site.manual.results.filter(({ id }) => id === 'data').map(({ verdict }) => verdict)).toEqual([
    'passed',
    'failed',
    'passed',
    'passed',
  ]);
  expect(losses).toMatchObject([{ backup: 'D:\\备份\\回退前' }]);
  expect(rollbacks).toMatchObject({ attempted: 1, verified: 0 });
  await owner.next('数量无法统计');

  // The plan has no regression test, and the rollback has its own signers.
  const { items } = await call('GET', '/v1/changes?kind=upgrade');
  const checks = ['function', 'data'].map((kind) => ({ kind, result: 'pass' }));
  expect(items).toMatchObject([
    { rollback: { approval: expect.stringContaining('rollback') } },
    { checks },
    { checks },
  ]);
});
