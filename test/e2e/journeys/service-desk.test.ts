/** A new vendor's first day in the Chinese console, an owner who reads only mail, and moving in. They share a stack. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { nextCode } from '@perennial/devstack/demo/login';
import { cliPath } from '@perennial/testkit/programs';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { acceptInvitation } from '../browser/accept-invitation.ts';
import { choose } from '../browser/keyboard.ts';
import { overflowOf } from '../browser/look-over.ts';
import { openBrowser, openDesk } from '../browser/open.ts';
import { pasteScreenshot } from '../browser/paste.ts';
import { forgetSession } from '../browser/sign-in.ts';
import { checkedStopMs, stopChecked } from '../stop-checked.ts';
import { correctPayment, readReports } from '../vendor/accounts.ts';
import { correctFee, improvePlan, moveIn, takeTicket } from '../vendor/move-in.ts';
import { openOrdinaryVendor } from '../vendor/ordinary.ts';

const title = '灭菌批次无法放行';

let stack: TestStack;
beforeAll(async () => {
  stack = await startStack({ services: true, disposable: true });
}, 300_000);
afterAll(() => stopChecked(stack), checkedStopMs);

test('a ticket goes from the portal to closure, becomes an article, and both are found by a word in a message', async () => {
  const init =
    'init --vendor huaxin --name 华信医疗软件 --admin-name 张敏 --admin-email zhang.min@huaxin.example';
  const { stdout } = await promisify(execFile)(process.execPath, [cliPath, ...init.split(' ')], {
    env: {
      MONGODB_URI: stack.ready.mongodb,
      INTAKE_URL: stack.ready.intake,
      PERENNIAL_MASTER_KEY: Buffer.from(stack.masterKey).toString('base64'),
    },
  });
  const { page, faults, close } = await openDesk('zh-CN');
  onTestFinished(close);
  const context = page.context();
  const dialog = page.getByRole('dialog');
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const fillIn = async (name: string, values: Record<string, string>): Promise<void> => {
    await click(name);
    for (const [label, value] of Object.entries(values))
      await dialog.getByRole('textbox', { name: label }).first().fill(value);
    await dialog.getByRole('button', { name, exact: true }).click();
  };
  const invite = async (name: string, values: Record<string, string>): Promise<string> => {
    await fillIn(name, values);
    await dialog.getByRole('button', { name: '显示链接' }).click();
    const link = await dialog.getByLabel('邀请链接').inputValue();
    await click('完成');
    return link;
  };
  /** Returns a function that opens a page as this person. */
  const signUp = async (link: string) => {
    await forgetSession(page);
    await acceptInvitation(page, link, 'correct horse battery');
    const cookies = await context.cookies();
    return async (path: string): Promise<void> => {
      await page.goto('about:blank');
      await context.addCookies(cookies);
      await page.goto(`${stack.ready.console}${path}`);
    };
  };

  const asAdministrator = await signUp(/http:\S+\/accept\S+/.exec(stdout)?.[0] ?? expect.fail(stdout));
  await fillIn('新增客户', { 客户名称: '康达医疗' });
  await dialog.waitFor({ state: 'detached' });
  const agentLink = await invite('新增客服', { 姓名: '李伟', 邮箱: 'li.wei@huaxin.example' });
  const customerLink = await invite('新增客户用户', { 姓名: '王芳', 邮箱: 'wang.fang@kangda.example' });
  const asAgent = await signUp(agentLink);

  const asCustomer = await signUp(customerLink);
  await page.getByRole('link', { name: '提交工单' }).first().click();
  await page.getByRole('textbox', { name: '标题' }).fill(title);
  const description = page.getByRole('textbox', { name: '问题描述' });
  await description.fill('点击放行后提示 QM-3017，请联系王芳 13812345678。');
  await pasteScreenshot(description);
  await page.getByRole('checkbox', { name: '更多' }).check();
  await choose(page, page.getByRole('combobox', { name: '模块' }), '质量');
  await click('提交');
  await page.getByRole('heading', { name: title }).waitFor();

  await asAgent('/');
  await page.getByRole('article', { name: 'T-1001' }).click();
  await click('确认接单');
  await click('分类定级');
  await page.getByRole('menuitem', { name: '数据' }).click();
  await fillIn('给出初步方案', {
    初步方案: '核对该批次的检验记录是否齐全',
    措施说明: '不改动数据，无需回退',
    后续步骤: '查询检验记录',
  });
  await dialog.waitFor({ state: 'detached' });
  await page
    .getByRole('textbox', { name: '回复客户' })
    .fill('这个批次缺少生物指示剂的培养结果，补录后即可放行。');
  await click('发送回复');
  await page.getByRole('article').filter({ hasText: '生物指示剂' }).waitFor();
  await fillIn('登记修复', {
    修复内容: '补录培养结果',
    回退方案: '删除补录的记录',
    变更内容: '新增一条检验记录',
    影响: '仅此批次',
    预防措施: '灭菌完工时提醒录入',
  });
  await click('登记验证结果');
  await page.getByRole('menuitem', { name: /均已通过/ }).click();
  await page.getByRole('link', { name: '转为文章' }).waitFor();

  await asCustomer('/tickets/T-1001');
  await fillIn('确认解决方案', { 评价: '很快' });
  await page.getByText('已关闭', { exact: true }).first().waitFor();

  await asAgent('/tickets/T-1001');
  await page.getByRole('link', { name: '转为文章' }).click();
  await click('全部隐去');
  await page.getByRole('radio', { name: '客户可见' }).check();
  await click('保存草稿');
  await click('提交审核');
  await page.getByText('等待审核').waitFor();
  await asAdministrator('/knowledge/K-1001');
  await click('发布');
  await dialog.getByRole('checkbox', { name: '我已核对' }).check();
  await dialog.getByRole('button', { name: '发布' }).click();
  await page.getByText('等待审核').waitFor({ state: 'detached' });

  for (const open of [asAgent, asCustomer]) {
    await open('/tickets');
    await page.getByRole('heading', { level: 1 }).waitFor();
    await page.keyboard.press('Control+k');
    await dialog.getByRole('textbox').fill('指示剂');
    await dialog.getByRole('button', { name: /T-1001.*指示剂/ }).waitFor();
    await dialog.getByRole('button', { name: /K-1001.*指示剂/ }).click();
    await page.getByText('请联系××× ×××').first().waitFor();
    const screenshot = page.locator('#content img');
    await expect
      .poll(() => screenshot.evaluate((one) => Reflect.get(one, 'naturalWidth')))
      .toBeGreaterThan(0);
  }
  await asCustomer('/tickets/new');
  await page.getByRole('textbox', { name: '标题' }).fill('灭菌后不能放行');
  await click(title);
  await click('解决了我的问题');
  await page.getByText('感谢反馈').waitFor();
  expect(faults).toEqual([]);
}, 300_000);

test('at an ordinary vendor, a customer’s owner accepts her invitation, answers a survey and replaces her password on her phone', async () => {
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const { call, customer, owner } = await openOrdinaryVendor(stack, browser);
  const { items: contracts } = await call('GET', '/v1/contracts');
  expect(new Set(contracts.map(({ from }: { from: string }) => from)).size).toBe(40);
  await owner.page.getByRole('link', { name: '提交工单' }).first().waitFor();

  const { no } = await call('POST', '/v1/surveys', { contract: customer.contract.id });
  const phone = await owner.follow('/hooks/survey/');
  await phone.getByRole('group').first().getByRole('radio', { name: '4' }).tap();
  await phone.getByRole('textbox').fill('月底高峰时高峰处理得很快');
  expect(await overflowOf(phone)).toBe(0);
  await phone.getByRole('button', { name: '提交' }).tap();
  await phone.getByRole('heading', { name: '感谢您的反馈' }).waitFor();

  const { invitations } = await call('GET', `/v1/surveys/${no}`);
  expect(invitations).toHaveLength(10);
  expect(invitations.filter(({ answer }: { answer?: object }) => answer)).toMatchObject([
    { person: 'ma-li', answer: { via: 'link', scores: { overall: 4 }, comment: '月底高峰时高峰处理得很快' } },
  ]);

  await phone.goto('about:blank');
  await phone.context().clearCookies({ name: /session/ });
  await phone.goto(`${stack.ready.console}/tickets/new`);
  await phone.getByRole('button', { name: '忘记密码' }).tap();
  await phone.getByRole('banner').getByText('远航软件').waitFor();
  await phone.getByLabel('邮箱').fill(owner.login.email);
  await phone.getByRole('button', { name: '发送重置链接' }).tap();
  await owner.follow('/accept?next=');
  for (const name of ['password', 'again'])
    await phone.locator(`[name=${name}]`).fill('seven quiet lanterns');
  await phone.getByRole('button', { name: '继续' }).tap();
  await phone.getByLabel('六位验证码').fill(await nextCode(owner.login));
  await phone.getByRole('button', { name: '确认' }).tap();
  await phone.getByRole('link', { name: '登录' }).tap();
  await phone.waitForURL(/sign-in\?next=.*tickets%2Fnew/);
  expect(owner.faults).toEqual([]);
}, 300_000);

test('a vendor moves in with forty customers and their tickets, and mails nobody until it says so', async () => {
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const vendor = await moveIn(stack, browser);
  expect(vendor.clicks).toBeLessThanOrEqual(15);
  await takeTicket(vendor);
  await correctFee(vendor);
  await correctPayment(vendor);
  await readReports(vendor);
  await improvePlan(vendor);
  expect([...vendor.faults, ...vendor.owner.faults]).toEqual([]);
}, 300_000);
