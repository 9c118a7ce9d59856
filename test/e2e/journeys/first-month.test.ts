/** A new vendor's commercial jobs and what each may cost. Its customers' owners have a phone, and no account. */

import { nextCode } from '@perennial/devstack/demo/login';
import { startStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { acceptInvitation } from '../browser/accept-invitation.ts';
import { inspectScreen } from '../browser/inspect.ts';
import { addDesk, openBrowser } from '../browser/open.ts';
import { fillIn, submit } from '../console/setup.ts';
import { button, menuEntry, openForm } from '../small-team/steps.ts';
import { checkedStopMs, stopChecked } from '../stop-checked.ts';
import { confirmFromMail } from '../vendor/confirm.ts';
import { linkIn } from '../vendor/inbox.ts';
import { ledgerFile, moved } from '../vendor/ledger.ts';
import { openMailReader } from '../vendor/mail-reader.ts';
import { foundTeam, password } from '../vendor/team.ts';

const timeout = 240_000;
const patiently = { timeout: 60_000 };

const world = { faults: [] };
beforeAll(async () => {
  world.stack = await startStack({ services: true, disposable: true });
  world.browser = await openBrowser();
  const { stack, browser, faults } = world;
  const team = await foundTeam(stack, () => addDesk(browser, { locale: 'zh-CN' }, faults), {
    id: 'yongxin',
    name: '宁波甬信软件有限公司',
    domain: 'yongxin.example',
    founder: '周敏',
    lead: { id: 'gao-feng', name: '高峰' },
    qa: { id: 'sun-qian', name: '孙倩' },
  });
  Object.assign(world, team);
  // By the customer's row in the ledger.
  world.owners = {};
  for (const row of [2, 3]) world.owners[row] = await openMailReader(stack, browser, `boss@kh${row}.example`);
}, 600_000);
afterAll(async () => {
  await world.browser?.close();
  await stopChecked(world.stack, world.leadKey);
}, checkedStopMs);

const get = (path) => world.call('GET', `/v1/${path}`);
const contractsOf = async (row) =>
  (await get('contracts')).items.filter(({ customer }) => customer === `customer-${row}`);
const openContract = async (row) => world.visits.open(`/contracts/${(await contractsOf(row))[0].id}`);
const confirm = async (row, ...words) =>
  confirmFromMail(world.owners[row], await world.owners[row].next('确认或提出异议'), ...words);
const fieldsIn = (form) => form.locator('input, textarea, select').count();

test('the import promises only what the vendor ticks', { timeout }, async () => {
  const page = await world.visits.open('/customer-import');
  const region = page.getByRole('region', { name: '客户与合同' });
  const chooser = page.waitForEvent('filechooser');
  await button(region, '选择文件').click();
  await (await chooser).setFiles(await ledgerFile());
  await region.getByText(`金额截止日定为 ${moved('2026-12-31')}`).waitFor();
  for (const name of ['日常服务与支持', '软件维护与版本升级'])
    await region.getByRole('checkbox', { name }).check();
  await inspectScreen('import', page);
  await button(page, '确认导入').click();
  await button(page, '确认导入').waitFor({ state: 'detached' });
  const form = await openForm(page, '全部开启');
  await button(form, '开启通知').click();
  await form.getByText('已为 40 家客户开启通知').waitFor();
  expect(await contractsOf(1)).toMatchObject([
    {
      unentered: ['sla', 'obligations'],
      services: { desk: { included: true }, customization: { included: false } },
    },
  ]);
});

test('the founder meets at most 25 places to go, and reaches the rest', { timeout }, async () => {
  const page = await world.visits.open('/inbox');
  const places = new Set();
  for (const area of ['服务台', '客户', '交付', '系统管理']) {
    await menuEntry(page, area).click();
    await page.getByRole('navigation', { name: area, exact: true }).waitFor();
    const entries = await page
      .locator('nav :is(a, button)')
      .evaluateAll((all) => all.map((one) => one.href ?? one.textContent));
    for (const one of entries) places.add(one);
  }

  expect(places.size).toBeLessThanOrEqual(25);
  await button(page, '更多功能').click();
  await inspectScreen('menu', page);
  await page.getByRole('menuitem', { name: '数据迁移' }).click();
  await page.waitForURL(/migrations/);
});

test('a fee changes with three fields, and the owner confirms it from the mail', { timeout }, async () => {
  const page = await openContract(2);
  const [{ id, version: _, ...before }] = await contractsOf(2);
  const form = await openForm(page, '修改年费');
  await form.getByRole('spinbutton').fill('50000');
  await inspectScreen('fee', page);
  await button(form, '核对').click();
  await button(form, '保存修订').waitFor();
  await expect.poll(() => fieldsIn(form)).toBe(3);
  await inspectScreen('fee-review', page);
  await button(form, '保存修订').click();
  await page.getByText('尚未经客户确认').waitFor();
  await inspectScreen('contract', page);
  expect(await contractsOf(2)).toMatchObject([{ ...before, annualFee: { amount: 5_000_000 } }]);
  await confirm(2, '¥48,000.00', '¥50,000.00');
  expect((await get(`contracts/${id}/amendments`)).items).toMatchObject([{ state: 'acknowledged' }]);

  await button(page, '修订').click();
  await page.getByRole('menuitem', { name: '费用与付款' }).click();
  await fillIn(form, { 账期: '30' });
  await inspectScreen('section', page);
  await button(form, '核对').click();
  await button(form, '保存修订').click();
  await page.getByRole('row', { name: '账期（天） 30' }).waitFor();
});

const accountOf = async (row) => (await get(`customers/customer-${row}/account`)).balances[0];
const startWork = async (row, name) => {
  const page = await world.visits.open(`/customers/customer-${row}`);
  await button(page, '发起工作').click();
  await page.getByRole('menuitem', { name, exact: true }).click();
  return [page, page.getByRole('dialog')];
};

test('a customization takes one form for its price and one for its delivery, and is charged once', {
  timeout,
}, async () => {
  const { balance } = await accountOf(2);
  const [page, form] = await startWork(2, '定制开发');
  await fillIn(form, { 标题: '出库单加印批号', 需求说明: '药监检查需要。' });
  await submit(form);
  await world.visits.open(`/customizations/${(await get('customizations')).items[0].no}`);
  await fillIn(await openForm(page, '提交评估'), {
    价格: '3000',

    交付日期: moved('2027-02-20'),
    范围: '两种打印模板。',
  });
  await inspectScreen('estimate', page);
  await submit(form);
  await confirm(2, '¥3,000.00');
  expect(await accountOf(2)).toMatchObject({ balance });
  await expect
    .poll(async () => (await get('customizations')).items, patiently)
    .toMatchObject([{ state: 'approved' }]);
  await page.reload();
  await fillIn(await openForm(page, '交付'), { 交付内容: '模板已更新。' });
  await submit(form);
  await confirm(2, '¥3,000.00', '模板已更新');
  await expect.poll(() => accountOf(2), patiently).toMatchObject({ balance: balance + 300_000 });
});

test('a statement says where to pay, and its owner reads and confirms it without an account', {
  timeout,
}, async () => {
  const page = await world.visits.open('/receivables');
  const form = await openForm(page, '收款账户');
  await fillIn(form, {
    开户银行: '宁波银行鄞州支行',
    银行账号: '3201 0122 0001',
    税号: '91330212MA0000000X',
  });
  await submit(form);
  await inspectScreen('receivables', page);
  await page.setViewportSize({ width: 1280, height: 800 });
  const links = page.getByRole('row').nth(1).getByRole('link');
  const [name, action] = [await links.first().boundingBox(), await links.last().boundingBox()];
  expect(name.height).toBeLessThan(50);
  expect(action.x + action.width).toBeLessThan(1280);
  const [{ id }] = await contractsOf(3);
  await world.visits.open(`/statements/${id}`);
  await page.getByRole('button', { name: /^(提交确认|发送截至今天的对账单)$/ }).click();
  await form.getByText(/期间：.+期末余额：¥16,000.00.+收件人：/s).waitFor();
  await inspectScreen('statement-preview', page);
  await submit(form);
  await page.getByRole('link', { name: /最近发出.*待客户确认/ }).waitFor();
  const mail = await world.owners[3].next('确认或提出异议');
  expect(mail.text).toMatch(/3201 0122 0001.*PDF/s);
  await confirmFromMail(world.owners[3], mail, '¥16,000.00');
  const { page: phone } = world.owners[3];
  await phone.getByRole('link', { name: '在线阅读' }).click();
  for (const text of ['3201 0122 0001', '邮箱验证码确认']) await phone.getByText(text).waitFor();
});

test('a renewal takes one form and one confirmation, and one payment settles both contracts', {
  timeout,
}, async () => {
  const page = await openContract(3);
  const form = await openForm(page, '续约');
  await fillIn(form, { 续约年服务费: '37800' });
  await inspectScreen('renewal', page);
  await submit(form);
  await confirm(3, '¥37,800.00');
  await page.getByRole('link', { name: '查看新合同' }).waitFor();
  expect((await contractsOf(3)).map(({ annualFee }) => annualFee.amount)).toEqual([3_600_000, 3_780_000]);

  await world.visits.open('/customers/customer-3');
  await fillIn(await openForm(page, '登记收款'), { 金额: '53800' });
  await inspectScreen('payment', page);
  await submit(form);
  expect((await get('customers/customer-3/account')).contracts).toMatchObject([
    { balance: 0 },
    { balance: 0 },
  ]);
});

test('a renewed year is billed and paid before it starts, in one dialog each', { timeout }, async () => {
  const [{ id }] = await contractsOf(2);
  const { balance } = await accountOf(2);
  const { next } = await world.call('POST', `/v1/contracts/${id}/renewal`, { fee: 6_300_000, onPaper: true });
  await world.owners[2].next('确认或提出异议');
  const page = await world.visits.open(`/statements/${next}`);
  const form = await openForm(page, '发送账单');
  // The contract is paid by quarter.
  await form.getByText('¥15,750.00').waitFor();
  await inspectScreen('bill', page);
  await submit(form);
  await confirm(2, '¥15,750.00');
  await fillIn(await openForm(page, '登记收款'), { 金额: '15750' });
  await submit(form);
  expect(await get(`contracts/${next}/statement`)).toMatchObject({ isAdvance: true, closing: 0 });
  expect((await get('customers/customer-2/account')).contracts).toMatchObject([
    { contract: id, balance },
    { contract: next, balance: -1_575_000 },
  ]);
});

test('a lost customer takes one dialog, and still owes its debt', { timeout }, async () => {
  const page = await openContract(4);
  await submit(await openForm(page, '登记客户流失'));
  await page.getByText('客户已流失').waitFor();
  expect(await accountOf(4)).toMatchObject({ unpaid: 1_000_000 });
});

test('a training takes one form, with the customer’s own people', { timeout }, async () => {
  const [page, form] = await startWork(1, '登记培训');
  await fillIn(form, { 培训主题: '年终盘点', 其他参加人员: '小王、小李', 价格: '800' });
  await form.getByRole('checkbox', { name: '郑会计' }).check();
  await expect.poll(() => form.getByRole('checkbox').count()).toBe(2);
  await inspectScreen('training', page);
  await submit(form);
  await page.getByRole('row', { name: /年终盘点.*郑会计、小王、小李.*¥800.00/ }).waitFor();
});

test('no owner has needed an account, and the staff’s log has no code or link', async () => {
  expect((await get('people')).items.filter(({ customer }) => customer)).toEqual([]);
  const log = await get('deliveries?limit=200');
  expect(log.items.map(({ event }) => event)).toContain('confirmationCode');
  expect(JSON.stringify(log)).not.toMatch(/验证码为|hooks\/approval/);
});

test('an owner enrols when their first signature is due', { timeout }, async () => {
  const owner = world.owners[2];
  const { no } = await world.call('POST', '/v1/approvals', {
    subject: { type: 'document', id: 'SOP-7' },
    gate: 'release',
    customer: 'customer-2',
    title: '批记录归档规程',
    statement: { 'zh-CN': '批准该规程。', en: 'I approve the procedure.' },
    record: { type: 'document', id: 'SOP-7', version: 1, hash: 'a'.repeat(64) },
    policy: 'customer',
  });
  const phone = await owner.follow(`/hooks/approval/yongxin/${no}`);
  await inspectScreen('enrol', phone);
  await button(phone, '开通电子签名').click();
  const invitation = linkIn(await owner.next('/accept?'), '/accept?');
  const login = { email: owner.address, totpSecret: await acceptInvitation(phone, invitation, password) };
  // The enrolment used the current code.
  await nextCode(login);
  const sheet = await openForm(phone, '下一步：确认签署内容');
  await fillIn(sheet, { 密码: password, 动态验证码: await nextCode(login) });
  await button(sheet, '签署').click();
  await expect
    .poll(() => get(`approvals/${no}`), patiently)
    .toMatchObject({ state: 'approved', signatures: [{ authentication: 'password+totp' }] });
  expect([world.faults, owner.faults]).toEqual([[], []]);
});
