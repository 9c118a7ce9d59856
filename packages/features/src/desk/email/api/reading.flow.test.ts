/** Mails that are easy to drop, hide or misread, from the gateway to the ticket. */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { replyToken } from '@perennial/channels/email/trace';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import * as fc from 'fast-check';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { receiveInbound } from '../../inbound/actions/receive.ts';
import { openInbox } from '../../inbound/api/testing/inbox.ts';
import { draftOfMail } from '../actions/draft.ts';

const master = Buffer.alloc(32, 7);
const box = await openInbox();
const { store, clock, scopeOf } = box.world;
afterAll(() => box.world.close());

const send = async (source) => {
  clock.now += 60_000;
  const arrival = {
    tenant: 'north',
    channel: { id: 'mx', settings: { trustedServers: ['mx.vendor.example'] } },
    own: ['support@vendor.example'],
    raw: Buffer.from(source),
    receivedAt: clock.now,
  };
  return receiveInbound(box.deps, 'north', await draftOfMail({ ...box.deps, master }, arrival));
};

let thread = '';
let no = '';
const sendCase = (name) =>
  send(
    readFileSync(new URL(`testing/${name}.eml`, import.meta.url), 'utf8')
      .replaceAll('<first@', `<${thread}@`)
      .replace('li-wei@', 'li.wei@')
      .replace(/^Subject: .*(\r?\n .*)*/m, (subject) => subject.replace('1001', no.slice(2))),
  );
const cancel = (ticket) => box.li.post(`/tickets/${ticket}/cancel`, { reason: 'done' });
beforeEach(async () => {
  if (no) await cancel(no);
  thread = randomUUID();
  no = (await sendCase('first')).ticket;
  await box.li.post(`/tickets/${no}/updates`, { text: '1. 哪个批号？\n2. 今晚能否停机？' });
});

const reply = (text, headers = {}) =>
  send(
    rawMail({
      subject: '回复: 灭菌批次无法放行',
      text,
      headers: { 'In-Reply-To': `<${thread}@acme.example>`, ...headers },
    }),
  );
const lastEvent = async (ticket = no) =>
  (await box.timeline(ticket)).findLast(({ data }) => data.text !== undefined);
const customerSees = async (ticket) => {
  const replies = [
    await box.acme.get(`/tickets/${ticket}`),
    await box.acme.get(`/tickets/${ticket}/timeline`),
  ];
  expect(replies.map(({ status }) => status)).toEqual([200, 200]);
  return replies.map(({ text }) => text).join();
};
const adopt = async ({ id }, body) => (await box.li.post(`/inbound/${id}/adopt`, body)).json;

test.each([
  ['redirected-by-rule', { level: 'P1' }],
  ['customers-own-desk', { level: 'P3' }],
  ['through-customers-list', { title: '月结报错' }],
  ['web-form', { unverified: true }],
  ['group-rewrites-from', { unverified: true }],
  ['status-then-fault', { description: expect.stringContaining('过不了账') }],
  ['model-number-in-subject', { description: '与之前的事无关。' }],
])('%s opens a ticket of its author', async (name, facts) => {
  const { outcome, ticket } = await sendCase(name);
  expect(outcome).toBe('opened');
  expect(await box.ticket(ticket)).toMatchObject({
    ...facts,
    requester: { email: 'Wang.Fang@acme.example' },
  });
});

test.each([
  ['struck-out', '~~120~~80 件，并删除批次 ~~A01、~~A02'],
  ['superscript', '10^-6，菌落上限 10^3 CFU'],
  ['table-empty-cell', 'B01 |  | 40\nB02 | 40 |'],
  ['inline-red-outlook', '1. 哪个批号？MJ261220，已发出 300 件\n2. 今晚能否停机？不能'],
  ['inline-163', '回复如下\n> 1. 哪个批号？\n> ——答：MJ261221\n> 2. 今晚能否停机？\n> ——答：不能停'],
  ['below-the-quote', '您好：\n\n> 1. 哪个批号？\n\n以上问题答复：批号是 MJ261222'],
  [
    'pasted-shipment',
    '发件人：苏州成品库\n收件人：市第一医院设备科\n日期：2026-12-24\n单号：FH-0912\n\n医院明早',
  ],
  ['pasted-mail', '16:02\n收件人: 王芳\n主题: 申报退回\n错误 E4402'],
  ['pasted-sql-error', '> 1205 - Lock wait timeout exceeded\n> 时间: 50.012s'],
  ['quote-button', 'ORA-00060'],
  ['big-attachment-link', '主题： 灭菌批次无法放行\n请提供备份。\n\n从QQ邮箱发来的超大附件\n\nerp.bak'],
  ['smime-opaque', '批号 S-2207 不能放行'],
  ['reply-without-references', '再补充一句'],
])('%s is shown on the ticket', async (name, words) => {
  expect(await sendCase(name)).toMatchObject({ outcome: 'appended', ticket: no });
  expect((await lastEvent()).data.text).toContain(words);
});

test('winmail.dat gives its file, a damaged one a note, and a changed subject is shown', async () => {
  await sendCase('winmail');
  expect((await lastEvent()).data).toMatchObject({ subject: 'log', attachments: [{ name: 'error.txt' }] });
  expect(await send(rawMail({ files: { 'winmail.dat': Buffer.from('broken') } }))).toMatchObject({
    text: expect.stringContaining('winmail.dat 无法解析'),
    attachments: [{ name: 'winmail.dat' }],
  });
});

test('folded text is searchable', async () => {
  await reply('见下\n\nOn 5 Jan 2026, Zebulon <z@vendor.example> wrote:\n> 1. 哪个批号？');
  expect((await lastEvent()).data.text).toBe('见下');
  expect((await box.li.get('/search?q=Zebulon')).text).toContain(no);
});

test('a number that may be a model opens a ticket, with a note about the other one', async () => {
  const { ticket } = await send(rawMail({ subject: `导管 ${no} 无法入库` }));
  expect(ticket).not.toBe(no);
  expect(await lastEvent(ticket)).toMatchObject({
    visibility: 'internal',
    data: { text: expect.stringContaining(no) },
  });
});

test('an ended ticket gets one follow-up, also from simultaneous replies, and none for thanks', async () => {
  await cancel(no);
  expect((await sendCase('ended-plain-thanks')).triage.reason).toBe('afterClosing');
  const replies = await Promise.all([reply('又报错了'), reply('批号是 A7'), reply('请回电')]);
  replies.push(await sendCase('ended-thanks-postscript'), await sendCase('ended-thanks-inline'));
  expect(replies.map(({ outcome }) => outcome).sort()).toEqual([...Array(4).fill('appended'), 'opened']);
  expect(new Set(replies.map(({ ticket }) => ticket)).size).toBe(1);
  await cancel(replies[0].ticket);
});

test('a reply that an agent turns into a ticket is the follow-up', async () => {
  await cancel(no);
  const { ticket } = await adopt(await reply('谢谢，请再发一份说明'), { customer: 'acme' });
  expect(await reply('批号是 A7')).toMatchObject({ outcome: 'appended', ticket });
});

test('a planted sentence reaches a ticket or triage, whatever the mail looks like', async () => {
  const lines = [
    '谢谢',
    '王芳',
    '--',
    '发件人：服务台',
    '收件人：王芳',
    '主题：灭菌批次无法放行',
    '> 1. 哪个批号？',
  ];
  const headers = fc.constantFrom(
    {},
    { 'Auto-Submitted': 'auto-generated' },
    { Precedence: 'bulk' },
    { 'Return-Path': '<>' },
    { From: 'support@vendor.example' },
    { 'In-Reply-To': '<none@acme.example>' },
  );
  let current = no;
  await fc.assert(
    fc.property(
      headers,
      fc.nat(lines.length - 1),
      fc.constantFrom('', '\n'),
      fc.boolean(),
      async (more, at, gap, hasEnded) => {
        if (hasEnded) await cancel(current);
        const sentence = `请核对批次 ${randomUUID().slice(0, 8)}`;
        const { id, outcome, ticket } = await reply(
          lines.with(at, `${lines[at]}${gap}${sentence}`).join('\n'),
          more,
        );
        const shown =
          outcome === 'triage' ? (await box.li.get(`/inbound/${id}`)).json.text : await customerSees(ticket);
        expect(shown).toContain(sentence);
        current = ticket ?? current;
      },
    ),
    { numRuns: 30 },
  );
});

const fromLi = (mail) => send(rawMail({ from: 'li.wei@vendor.example', ...mail }));
const header = (from) => `From: ${from}\nSent: Monday\nTo: Li\nSubject: 发票红冲失败\n\n`;

test.each([
  ['in the text', () => sendCase('staff-forward')],
  [
    'as a file',
    () =>
      fromLi({
        text: '难缠',
        files: { 'a.eml': Buffer.from(rawMail({ subject: '发票红冲失败', text: '红冲时报错。' })) },
      }),
  ],
  [
    'twice',
    () =>
      fromLi({
        subject: 'Fw: 难缠',
        text: `${header('sales@vendor.example')}难缠\n${header('wang.fang@acme.example')}红冲时报错。`,
      }),
  ],
])('a mail that is forwarded %s is its author’s, and the remark stays internal', async (_, forward) => {
  const { ticket } = await adopt(await forward(), { customer: 'acme' });
  expect(await box.ticket(ticket)).toMatchObject({
    title: '发票红冲失败',
    description: '红冲时报错。',
    requester: { name: '王芳', email: 'Wang.Fang@acme.example' },
    unverified: true,
  });
  expect((await lastEvent(ticket)).data.text).toContain('难缠');
  expect(await customerSees(ticket)).not.toContain('难缠');
});

test('a colleague’s own mail becomes a note when it is adopted', async () => {
  await adopt(await sendCase('staff-reply'), { ticket: no });
  expect(await lastEvent()).toMatchObject({
    kind: 'note-added',
    data: { text: expect.stringContaining('今晚发补丁') },
  });
  const { ticket } = await adopt(await fromLi({ text: '难缠' }), { customer: 'acme' });
  expect((await lastEvent(ticket)).data.text).toContain('难缠');
  expect(await customerSees(ticket)).not.toContain('难缠');
});

test('a personal token posts as its owner while they have the role, and no further than it allows', async () => {
  const address = 'chen@vendor.example';
  await box.put('people', { id: 'chen', name: '陈静', contacts: { email: address } });
  const id = (visibility) => `<a.${replyToken(master, 'north', no, { address, visibility })}@vendor.example>`;
  const answer = (visibility, headers = {}) =>
    reply('已定位', { 'From': address, 'In-Reply-To': id(visibility), ...headers });
  expect((await answer('public')).outcome).toBe('triage');
  await store.identity.grants.grant(scopeOf('administrator'), {
    person: 'chen',
    role: 'agent',
    from: clock.now,
    expiresAt: clock.now + 86_400_000,
    reason: 'test',
  });
  for (const [visibility, headers, kind] of [
    ['public', {}, 'update-posted'],
    ['internal', {}, 'note-added'],
    ['public', { References: id('internal') }, 'note-added'],
    ['public', { Cc: 'boss@vendor.example' }, 'note-added'],
  ]) {
    expect((await answer(visibility, headers)).outcome).toBe('appended');
    expect(await lastEvent()).toMatchObject({ kind, actor: { id: 'chen' } });
  }
  expect((await answer('public', { From: 'li.wei@vendor.example' })).outcome).toBe('triage');
  expect((await answer('public', { 'Auto-Submitted': 'auto-replied' })).outcome).toBe('ignored');
});

test('an absence reply and a bounce can still be adopted', async () => {
  for (const headers of [{ 'Auto-Submitted': 'auto-replied' }, { From: 'mailer-daemon@acme.example' }])
    expect((await adopt(await send(rawMail({ headers })), { ticket: no })).outcome).toBe('appended');
});
