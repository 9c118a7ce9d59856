/** The desk's everyday jobs and what each may cost, with a clerk who has no account and uses a phone. */
import { dovecotPassword, hasDovecot, startDovecot } from '@perennial/testkit/channels/dovecot';
import { startStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { inspectScreen } from '../browser/inspect.ts';
import { overflowOf } from '../browser/look-over.ts';
import { openBrowser } from '../browser/open.ts';
import { button } from '../small-team/steps.ts';
import { checkedStopMs, stopChecked } from '../stop-checked.ts';
import { inboxOf, linkIn } from '../vendor/inbox.ts';
import { openMailGateway } from '../vendor/mail-gateway.ts';
import { openMailReader } from '../vendor/mail-reader.ts';
import { openOrdinaryVendor } from '../vendor/ordinary.ts';

const address = 'he-ping@ruikang.example';
const timeout = 240_000;
const patiently = { timeout: 60_000 };

const world = {};
beforeAll(async () => {
  world.imap = hasDovecot ? await startDovecot({ tls: true }) : undefined;
  const serviceEnv = world.imap && {
    NODE_EXTRA_CA_CERTS: world.imap.certificate,
    PERENNIAL_WEBHOOK_ALLOW: '127.0.0.1',
  };
  world.stack = await startStack({ services: true, disposable: true, serviceEnv });
  world.browser = await openBrowser();
  const { stack, browser } = world;
  Object.assign(world, await openOrdinaryVendor(stack, browser));
  await world.call(
    'POST',
    '/v1/registers/people/import',
    `编号,姓名,邮箱,客户\nhe-ping,何萍,${address},kh001`,
  );
  world.sendMail = await openMailGateway(stack, world);
  world.clerk = await openMailReader(stack, browser, address);
}, 600_000);
afterAll(async () => {
  await world.browser?.close();
  await stopChecked(world.stack, world.leadKey);
  await world.imap?.close();
}, checkedStopMs);

const ticketOf = (no) => world.call('GET', `/v1/tickets/${no}`);

/** Counts an agent's clicks and required entries, from the inbox. Tab leads from one field of a form to the next. */
const takeMail = async (subject, text) => {
  const no = await world.sendMail({ from: address, subject, text });
  const { page } = world.visits.desk();
  const cost = { clicks: 0, entries: 0 };
  const click = (target) => {
    cost.clicks += 1;
    return target.click();
  };
  const enter = (name, value) => {
    cost.entries += 1;
    return page.getByRole('textbox', { name, exact: true }).fill(value);
  };
  const open = async () => {
    await world.visits.open('/inbox');
    await click(
      page
        .getByRole('article', { name: `${no} ` })
        .getByRole('link')
        .first(),
    );
  };
  const write = async (words) => {
    await click(page.getByRole('textbox', { name: '回复客户' }));
    await enter('回复客户', words);
    await page.getByText(`通知客户：何萍 <${address}>`).waitFor();
  };
  /** A last, marked reply shows that no mail of the job is still on its way. */
  const mails = async () => {
    await world.call('POST', `/v1/tickets/${no}/updates`, { text: `${no} 结束` });
    await world.clerk.next(`${no} 结束`);
    return (await world.clerk.all()).filter((mail) => mail.subject.includes(no)).length - 1;
  };
  await open();
  return { no, page, cost, click, enter, open, write, mails };
};

const follow = async (words) => {
  const { page, next } = world.clerk;
  await page.goto(linkIn(await next(words), '/hooks/ticket/'));
  return page;
};

test('a mailed question takes 3 clicks and 2 mails, and the clerk reopens it with 2', {
  timeout,
}, async () => {
  const { no, page, cost, click, write, mails } = await takeMail('盘点表怎么导出', '找不到导出按钮。');
  await write('请在盘点单右上角点“导出”。');
  await inspectScreen('reply', page);
  await click(button(page, '回复并解决'));
  const phone = await follow('右上角');
  expect({ ...cost, mails: await mails() }).toEqual({ clicks: 3, entries: 1, mails: 2 });
  expect(await ticketOf(no)).toMatchObject({ state: 'resolved', type: 'incident', assignee: 'admin' });

  await inspectScreen('link', phone);
  expect(await overflowOf(phone)).toBe(0);
  await button(phone, '未解决，重新打开').click();
  await expect.poll(() => ticketOf(no), patiently).toMatchObject({ state: 'in-progress', turn: 'reply' });
});

test('a small fault with a question back takes all six steps within its budget', { timeout }, async () => {
  const job = await takeMail('标签少了批号', '我打的标签上没有批号。');
  const { no, page, cost, click, enter } = job;
  await job.write('请问用的是哪个模板？');
  await click(button(page, '回复并等待'));
  expect(cost).toEqual({ clicks: 3, entries: 1 });
  const phone = await follow('哪个模板');
  expect((await ticketOf(no)).state).toBe('waiting');
  await phone.getByLabel('回复内容').fill('成品模板。');
  await button(phone, '发送回复').click();
  await phone.getByText('回复已发送').waitFor();

  await job.open();
  await click(button(page, '登记修复'));
  const form = page.getByRole('dialog');
  await enter('修复内容', '已在成品模板中补回批号字段');
  await click(form.getByText(/^配置/));
  cost.entries += 1;
  await enter('影响', '仅成品标签');
  await enter('预防措施', '修改模板后先试打');
  await click(form.getByRole('checkbox', { name: /均已通过/ }));
  await form.getByText('状态变为已解决').waitFor();
  await inspectScreen('fix', page);
  await click(button(form, '登记修复'));
  await follow('补回批号字段');
  expect({ ...cost, mails: await job.mails() }).toEqual({ clicks: 8, entries: 5, mails: 3 });

  await button(phone, '非常满意').click();
  await expect.poll(() => ticketOf(no), patiently).toMatchObject({ state: 'closed', rating: 5 });
  expect(Object.keys((await ticketOf(no)).milestones)).toEqual(
    expect.arrayContaining(['triagedAt', 'respondedAt', 'recordedAt', 'resolvedAt', 'acceptedAt']),
  );
  await inspectScreen('closed', page);
});

test('a reader who joins while the agent types stops the reply, which keeps its draft', {
  timeout,
}, async () => {
  const { no, page, write } = await takeMail('工资条打不开', '我的工资条打不开。');
  await write('请重新登录后再试。');
  await world.call('POST', `/v1/tickets/${no}/cc`, { add: ['wu-gang@ruikang.example'] });
  await button(page, '发送回复').click();
  await page.getByRole('alert').getByText('收件人已有变化').waitFor();
  await page.getByText(/通知客户：.*wu-gang@/).waitFor();
  await button(page, '发送回复').click();
  expect((await world.clerk.next('请重新登录后再试')).subject).toContain(no);
});

test('a new ticket is corrected, and waits for a supplier with one mail', { timeout }, async () => {
  const { no, page, enter, mails } = await takeMail('发票开不出', '我这张发票提示税控错误。');
  const form = page.getByRole('dialog');
  const choose = async (name) => {
    await button(page, '更多').click();
    await page.getByRole('menuitem', { name }).click();
  };
  await choose('更正信息');
  await enter('标题', '税控接口报错');
  await button(form, '更正信息').click();
  await page.getByText('标题改为：税控接口报错').waitFor();

  await choose('挂起');
  await form.getByText(/第三方/).click();
  await enter('原因', '厂商一向拖拉');
  await enter('给客户的留言', '已联系税控厂商。');
  await button(form, '挂起').click();
  expect((await world.clerk.next('已联系税控厂商')).text).not.toContain('拖拉');
  expect([(await ticketOf(no)).turn, await mails()]).toEqual(['external', 2]);
});

test('the clerk enters the portal with a mailed code, and fills in two fields', { timeout }, async () => {
  const { page, next, faults } = world.clerk;
  await page.goto(world.stack.ready.console);
  await button(page, '客户免密登录').click();
  await page.getByRole('textbox', { name: '邮箱' }).fill(address);
  await button(page, '发送验证码到邮箱').click();
  const [code] = /\d{6}/.exec((await next('验证码')).text);
  await page.getByLabel('六位验证码').fill(code);
  await button(page, '登录').click();
  await page.getByRole('link', { name: '提交工单' }).first().click();
  await page.getByRole('textbox', { name: '标题' }).fill('入库单保存不了');
  await page.getByRole('textbox', { name: '问题描述' }).fill('点保存没有反应。');
  await expect
    .poll(() => page.locator('form :is(textarea, input:not([type=checkbox], [type=file])):visible').count())
    .toBe(2);
  await inspectScreen('portal', page);
  await button(page, '提交').click();
  await page.getByRole('heading', { name: '入库单保存不了' }).waitFor();
  expect([...faults, ...world.faults]).toEqual([]);
});

const bounceOf = ({ raw }, recipient) =>
  [
    'From: MAILER-DAEMON@mx.ruikang.example\nSubject: Undelivered Mail Returned to Sender',
    'Content-Type: multipart/report; report-type=delivery-status; boundary=b\n',
    '--b\n\nYour message could not be delivered.',
    `--b\nContent-Type: message/delivery-status\n\nFinal-Recipient: rfc822; ${recipient}\nAction: failed\nStatus: 5.2.2`,
    'Diagnostic-Code: smtp; 552 Mailbox full\n',
    `--b\nContent-Type: message/rfc822\n\n${raw}\n--b--\n`,
  ].join('\n');

test.skipIf(!hasDovecot)(
  'a refused question and a bounced answer come back, and are finished at the right address',
  { timeout },
  async () => {
    const { call, imap, visits, customer, clerk } = world;
    const { page } = visits.desk();
    await call('PUT', '/v1/channels/bounces', {
      kind: 'imap',
      name: '退信',
      settings: {
        address: 'desk@vendor.example',
        host: '127.0.0.1',
        port: imap.port,
        importSince: '2020-01-01',
      },
      credentials: { password: dovecotPassword },
    });
    const reply = async (email, title, words, how) => {
      const place = { site: customer.sites[0].id, module: 'finance', impact: 'user', urgency: 'normal' };
      const { no } = await call('POST', '/v1/tickets', {
        ...place,
        title,
        description: title,
        requester: { name: '何萍', email },
      });
      await visits.open(`/tickets/${no}`);
      await page.getByRole('textbox', { name: '回复客户' }).fill(words);
      await page.getByText(`通知客户：何萍 <${email}>`).waitFor();
      await button(page, how).click();
      await page.getByRole('region', { name: '回复' }).getByText(words).waitFor({ state: 'detached' });
      return no;
    };
    const correct = async (no, email, cause) => {
      await expect
        .poll(async () => (await call('GET', `/v1/tickets/${no}/deliveries`)).items.at(-1)?.isOpen)
        .toBe(true);
      await visits.open('/inbox');
      await page
        .getByRole('article', { name: `${no} ` })
        .getByRole('link')
        .first()
        .click();
      await page.getByText(`未送达 ${email}`).waitFor();
      await page.getByRole('status').getByText(cause).waitFor();
      await inspectScreen('undelivered', page);
      await page.getByRole('textbox', { name: '正确的邮箱' }).fill(address);
      await button(page, '重新发送').click();
      await page.getByText(`已发送至 ${address}`).waitFor();
    };

    const mistyped = 'he-ping@ruikang.invalid';
    const asked = await reply(mistyped, '凭证打印不全', '请问是哪张凭证？', '回复并等待');
    await correct(asked, mistyped, /550/);
    expect((await ticketOf(asked)).state).toBe('waiting');
    const phone = await follow('哪张凭证');
    await phone.getByLabel('回复内容').fill('记-0012。');
    await button(phone, '发送回复').click();
    await phone.getByText('回复已发送').waitFor();
    await call('POST', `/v1/tickets/${asked}/answer`, { text: '请改用 A4 纸。' });
    await button(await follow('A4 纸'), '非常满意').click();

    const full = 'he-ping.old@ruikang.example';
    const answered = await reply(full, '怎么反结账', '请在期末处理中点“反结账”。', '回复并解决');
    imap.deliver('desk@vendor.example', bounceOf(await inboxOf(world.stack, full).next('期末处理'), full));
    await correct(answered, full, /Mailbox full/);
    await button(await follow('期末处理'), '非常满意').click();
    for (const no of [asked, answered])
      await expect
        .poll(() => ticketOf(no), patiently)
        .toMatchObject({ state: 'closed', rating: 5, turn: 'nobody' });
    expect([...clerk.faults, ...world.faults]).toEqual([]);
  },
);
