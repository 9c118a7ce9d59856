/** A new vendor's commercial jobs and what each may cost. Its customers' owners have a phone, and no account. */
import { startStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { acceptInvitation } from '../browser/accept-invitation.ts';
import { inspectScreen } from '../browser/inspect.ts';
import { addDesk, openBrowser } from '../browser/open.ts';
import { fillIn, submit } from '../console/setup.ts';
import { button, menuEntry, openForm, pick } from '../small-team/steps.ts';
import { confirmFromMail } from '../vendor/confirm.ts';
import { linkIn } from '../vendor/inbox.ts';
import { ledgerFile, moved } from '../vendor/ledger.ts';
import { openMailReader } from '../vendor/mail-reader.ts';
import { foundTeam, password } from '../vendor/team.ts';
import { nextCode } from '@perennial/devstack/demo/login';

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
  for (const row of [1, 2, 3])
    world.owners[row] = await openMailReader(stack, browser, `boss@kh${row}.example`);
}, 600_000);
afterAll(async () => {
  await world.browser?.close();
  await world.stack?.stop();
});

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
  for (const area of ['服务台', '客户', '交付', '设置']) {
    await menuEntry(page, area).click();
    await page.getByRole('navigation', { name: area === '设置' ? '系统管理' : area, exact: true }).waitFor();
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

// JOBS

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
