/**
 * A real transaction blocks the second plant's ERP while the first has a P1. A clerk reports it by mail, and the paged
 * engineer reads the cause on a phone and acknowledges by mail.
 */

import { appendFile } from 'node:fs/promises';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { openAside } from '@perennial/testkit/stack/aside';
import { expect, onTestFinished, test } from 'vitest';
import { overflowOf } from '../browser/look-over.ts';
import { fillIn, submit } from '../console/setup.ts';
import { addCustomer } from '../small-team/daily-work.ts';
import { enrolOwner, signFromMail } from '../small-team/owner.ts';
import { button, longWait, openForm, pick } from '../small-team/steps.ts';
import { customer, setUpWorld, sites } from '../small-team/world.ts';
import { openCollectingSite, until } from '../vendor/collecting-site.ts';
import { inboxOf, linkIn } from '../vendor/inbox.ts';

const its = setUpWorld();

const timeout = 600_000;
const site = 'kangda-chengdu';
const [clerk, ...colleagues] = ['刘洋', '陈静', '周强'].map((name, i) => ({
  name,
  email: `user${i}@example.com`,
}));

/** Returns a function that hands a verified mail to the vendor's gateway. */
const setUpDesk = async ({ call, stack }) => {
  const put = (register, ...rows) => call('PUT', `/v1/registers/${register}`, { rows, reason: '开通' });
  await put('customers', { ...customer, contacts: [clerk, ...colleagues] });
  await put('sites', { id: site, customer: customer.id, name: '康达成都仓库' });
  await put('rotas', { id: 'desk', name: '值班', people: ['li-wei'], startsOn: '2026-01-05' });
  const settings = { address: 'support@vendor.example', trustedServers: ['mx.vendor.example'] };
  await call('PUT', '/v1/channels/mx', { kind: 'email-gateway', name: '邮件网关', settings });
  const expiresAt = new Date(Date.now() + 86_400_000).toISOString();
  const { secret } = await call('POST', '/v1/keys', {
    name: '网关',
    role: 'agent',
    channel: 'mx',
    expiresAt,
  });
  const verified = { 'Authentication-Results': 'mx.vendor.example; dmarc=pass header.from=example.com' };
  return async (draft) => {
    const response = await fetch(`${stack.ready.intake}/v1/inbound/email`, {
      method: 'POST',
      headers: { 'authorization': `Bearer ${secret}`, 'content-type': 'message/rfc822' },
      body: rawMail({ ...draft, headers: { ...verified, ...draft.headers } }),
    });
    return response.json();
  };
};

test('the second plant’s outage pages, shows its cause, and is answered to its sender alone', {
  timeout,
}, async () => {
  const { stack, visits, inspect } = its();
  await addCustomer(its());
  const send = await setUpDesk(its());
  await enrolOwner(its());
  const { store, close } = await openAside(stack);
  onTestFinished(close);
  const sign = () => signFromMail(its(), /^CS-/, '个人信息');
  const { call, block, log, stop } = await openCollectingSite({
    store,
    intake: stack.ready.intake,
    tenant: 'huaxin',
    site,
    sign,
  });
  onTestFinished(stop);
  const { items } = await call('POST', `/v1/sites/${site}/test`);
  expect(items.filter(({ id }) => id.startsWith('collector/')).map(({ outcome }) => outcome)).toEqual(
    Array(5).fill('passed'),
  );

  const at = new Date(Date.now() - 86_400_000).toISOString();
  await call('PUT', '/v1/registers/changes', {
    rows: [{ id: 'c-1', site, what: '新增过账触发器', at, by: '李伟' }],
  });
  await appendFile(log, `${new Date().toISOString()} ERROR 过账超时 UPDATE voucher SET posted_by = '王芳'\n`);
  const { session, release } = await block(14);
  const first = await send({ from: colleagues[0].email, subject: '苏州系统挂了', text: '所有人都登不上' });
  expect(await call('GET', `/v1/tickets/${first.ticket}`)).toMatchObject({
    level: 'P1',
    site: sites.production.id,
  });
  const words = '成都这边过账一直转圈，所有人都做不了';
  const { ticket: no } = await send({ from: clerk.email, subject: words, text: words });
  const engineer = visits.personOf('lead').email;
  const paged = await until('the page', async () =>
    (await inboxOf(stack, engineer).all()).find(
      ({ subject }) => subject.includes(no) && subject.includes('呼叫'),
    ),
  );
  for (const part of ['康达成都仓库', clerk.name, words]) expect(paged.text).toContain(part);
  const page = await visits.become('lead');
  await page.goto(linkIn(paged, '/tickets/'));
  const panel = page.getByRole('region', { name: '康达成都仓库的现场信息' });
  const finding = panel.getByText(new RegExp(`会话 ${session} .*阻塞了 14 个会话`));
  await finding.waitFor(longWait);
  await panel.getByText('新增过账触发器').waitFor();
  await panel.getByText('采集于').waitFor(longWait);
  await inspect('evidence-desktop');

  await page.setViewportSize({ width: 390, height: 844 });
  await inspect('evidence-first-screen');
  await panel.getByText('原始输出').click();
  await panel.getByText('blocked by').waitFor();
  await expect.poll(() => panel.textContent()).not.toContain('王芳');
  await inspect('evidence-phone');
  expect(await overflowOf(page)).toBe(0);

  const [, messageId] = /^Message-ID:\s+(\S+)/im.exec(paged.raw.toString());
  const text = '已找到占用的会话，十分钟内恢复。';
  await send({
    from: engineer,
    subject: `回复：${paged.subject}`,
    text,
    headers: { 'In-Reply-To': messageId },
  });
  await inboxOf(stack, engineer).next('已根据您的回复确认接单');
  expect((await call('GET', `/v1/tickets/${no}/pagings`)).items).toMatchObject([
    { ended: { how: 'acknowledged' } },
  ]);

  await expect.poll(async () => (await call('GET', `/v1/tickets/${no}`)).assignee).toBe('li-wei');
  await call('POST', `/v1/tickets/${no}/updates`, { text: '正在处理，请稍候。', visibility: 'public' });
  await inboxOf(stack, clerk.email).next('正在处理，请稍候。');
  expect((await inboxOf(stack, clerk.email).all()).filter((mail) => mail.text.includes(text))).toEqual([]);

  await release();
  await button(panel, '重新采集').click();
  await panel.getByText(/^数据库阻塞.*未见异常/).waitFor(longWait);
  for (const address of [...colleagues.map(({ email }) => email), its().owner.address])
    expect((await inboxOf(stack, address).all()).filter(({ subject }) => subject.includes(no))).toEqual([]);
});

test('the clerk confirms the plant from her mail, and the lead corrects and refiles the ticket', {
  timeout,
}, async () => {
  const { stack, visits, owner, inspect } = its();
  const phone = owner.page;
  const acknowledgement = await inboxOf(stack, clerk.email).next('哪个站点');
  await phone.goto(linkIn(acknowledgement, '/hooks/outage/'));
  await button(phone, '康达成都仓库（推测）').click();
  await phone.getByText('已记录：康达成都仓库').waitFor();
  await inspect('context-link', phone);

  const page = await visits.become('lead');
  await page.setViewportSize({ width: 1440, height: 900 });
  await visits.open(`/tickets/${/T-\d+/.exec(acknowledgement.subject)}`);
  await page.getByText('站点已确认：康达成都仓库').waitFor();
  await button(page, '确认：整个系统无法使用').click();
  await page.getByText('影响范围已确认').waitFor();
  const choose = async (name) => {
    const dialog = await openForm(page, '更多');
    await page.getByRole('menuitem', { name }).click();
    return dialog;
  };
  const form = await choose('更正信息');
  await fillIn(form, { 标题: '过账被阻塞' });
  await inspect('context-correct');
  await submit(form);
  await page.getByText('标题改为：过账被阻塞').waitFor();
  await pick(await choose('重新建单'), '正确的客户站点', sites.production.name);
  await form.getByRole('radio', { name: clerk.name }).check();
  await form.getByRole('checkbox').last().check();
  await inspect('context-refile');
  await submit(form);
  await page.getByText('原工单：').waitFor();
  await page.getByText('正在处理，请稍候').first().waitFor();
  await visits.open('/triage?tab=guesses');
  await page.getByRole('row', { name: '站点 2 0 0 1 (50%)' }).waitFor();
});
