import { idHash, replyToken } from '@perennial/channels/email/trace';
import { afterAll, expect, test } from 'vitest';
import { openMailDesk } from '../testing/mail-desk.ts';

const desk = await openMailDesk();
const { store, scopeOf } = desk.world;
afterAll(() => desk.world.close());
const [ann, bob, clerk] = ['ann@vendor.example', 'bob@vendor.example', 'wang.fang@acme.example'];
const grant = await desk.hire('ann');
await desk.hire('bob');
await desk.put('groups', { id: 'wms', name: 'Inventory', members: ['ann', 'bob'] });
await desk.put('rotas', { id: 'night', name: 'Night', people: ['ann'], startsOn: '2026-01-01' });

const restart = '已收到，正在重启财务服务，20分钟内恢复';
const find = (mails, address, event) =>
  mails.find(({ to, notice }) => to === address && notice.event === event);
const open = async (isP1 = true) => {
  await desk.mails();
  const no = await desk.key.open({
    description: '过账一直转圈',
    requester: { name: '王芳', email: clerk },
    ...(!isP1 && { impact: 'user', urgency: 'low' }),
  });
  if (isP1) await desk.page(no);
  const mails = await desk.mails();
  return { no, mails, opened: find(mails, ann, 'opened'), page: find(mails, ann, 'page') };
};
const last = async (no) => (await desk.timeline(no)).findLast(({ data }) => data.text);
const receipt = async (address = ann) => find(await desk.mails(), address, 'answer')?.text;

test.each(['opened', 'page'])(
  'a reply to a P1’s %s mail is a note, and ends the paging even if its sender is not verified',
  async (kind) => {
    const { no, [kind]: mail } = await open();
    expect(mail.subject).toContain('P1');
    expect(mail.text).toMatch(/客户：Acme.*acme-shanghai.*剩余.*王芳.*过账一直转圈.*https.*内部备注/s);
    await desk.answer(mail, restart, {}, false);
    expect(await last(no)).toMatchObject({ kind: 'note-added', data: { text: restart } });
    expect((await desk.paging(no)).ended).toMatchObject({ how: 'acknowledged', by: 'ann' });
    const mails = await desk.mails();
    expect(mails.map(({ to }) => to).sort()).toEqual([ann]);
    expect(find(mails, ann, 'answer').text).toMatch(
      /呼叫已停止.*补充：.*应急措施.*后续步骤.*剩余.*tickets\/T-/s,
    );
    await desk.page(no);
    expect((await desk.ticket(no)).milestones.acknowledgedAt).toBeDefined();
  },
);

test('an absence reply and that of somebody who is not paged leave the paging on', async () => {
  const { no, page, mails } = await open();
  const away = '我正在休假，1月8日返回。';
  expect(await desk.answer(page, away)).toMatchObject({ ticket: no, triage: { reason: 'maybeAutomatic' } });
  const [held, ...more] = await desk.mails();
  expect([held.to, more]).toEqual([ann, []]);
  expect(held.text).toMatch(/疑似休假.*呼叫仍在继续/s);
  await desk.answer(held, away);
  await desk.answer(page, restart, { 'Auto-Submitted': 'auto-replied' });
  expect(await desk.mails()).toEqual([]);
  expect((await desk.answer(page, '好', { 'Auto-Submitted': 'auto-generated' })).outcome).toBe('triage');
  await desk.mails();
  await desk.answer(find(mails, bob, 'opened'), '请稍等');
  expect(await receipt(bob)).toContain('呼叫仍在继续');
  expect((await desk.paging(no)).ended).toBeUndefined();
});

test('a verified reply without a personal token ends the paging, but is not public', async () => {
  const { no, page } = await open();
  const message = await desk.answer({ ...page, token: replyToken(desk.master, 'north', no) }, restart);
  expect([message.outcome, await last(no)]).toEqual(['triage', undefined]);
  expect(await receipt()).toMatch(/待分拣.*呼叫已停止/s);
});

test('a reply acknowledges a page about a stranger’s message, and pages nobody again', async () => {
  const { id } = await desk.send({ from: 'x@unknown.example', subject: '系统宕机', text: '所有人都登不上' });
  await desk.page(id, 'triage');
  const page = find(await desk.mails(), ann, 'page');
  const headers = { References: `<${idHash(page.thread)}@vendor.example>` };
  await desk.answer(page, '休假中', headers);
  expect(await receipt()).toContain('未能确认');
  expect((await desk.answer(page, '收到', headers)).pagedAt).toBeUndefined();
  expect(await receipt()).toContain('呼叫已停止');
  expect((await desk.paging(id, 'triage')).ended).toMatchObject({ by: 'ann' });
});

test.each([
  [{ Cc: clerk }, undefined],
  [{ To: clerk, Cc: `support@vendor.example, ${bob}` }, undefined],
  [{ Cc: bob }, bob],
  [{ Cc: `${clerk}, dba@supplier.example` }, 'dba@supplier.example'],
])('a reply with %j is a note because of %s', async (headers, cause) => {
  const { no, opened } = await open(false);
  expect(opened.text).toMatch(/接收人：王芳\nhttps.*发送给客户/s);
  await desk.answer(opened, restart, headers);
  expect((await last(no)).kind).toBe(cause ? 'note-added' : 'update-posted');
  expect(await receipt()).toEqual(cause && expect.stringContaining(cause));
});

test('a reply that was announced as a note becomes one, and an author who meant the customer is notified', async () => {
  const { no, opened } = await open(false);
  await desk.li.post(`/tickets/${no}/assign`, { assignee: 'ann' });
  const assigned = find(await desk.mails(), ann, 'assigned');
  for (const [words, headers, isTold] of [
    ['我来看', {}, false],
    [restart, { Cc: clerk }, true],
    ['王经理您好，已修复', {}, true],
  ]) {
    await desk.answer(assigned, words, headers);
    expect(await last(no)).toMatchObject({ kind: 'note-added', data: { text: words } });
    expect((await receipt()) !== undefined).toBe(isTold);
  }
  await desk.li.post(`/tickets/${no}/cancel`, { reason: 'done' });
  await desk.answer(opened, restart);
  expect(await receipt()).toContain('工单已结束');
});

test('losing the role ends mail, assignment, shifts and pages, and returns the ticket to the colleagues', async () => {
  const { no } = await open(false);
  const assign = () => desk.li.post(`/tickets/${no}/assign`, { assignee: 'ann' });
  const inbox = async () => (await desk.wang.get('/inbox')).json.items.map((item) => item.no);
  await assign();
  await desk.mails();
  expect(await inbox()).not.toContain(no);
  await store.identity.notifiedRoles.revoke(scopeOf('administrator'), 'ann', grant.id, 'test');
  await desk.send({ subject: `Re: [${no}]`, text: '请回电话' });
  expect(await desk.mails()).toMatchObject([
    { to: bob, text: expect.stringContaining('王芳 留言：\n请回电话') },
  ]);
  expect(await inbox()).toContain(no);
  expect((await assign()).json.errors).toMatchObject([{ code: 'noRole' }]);
  const refusal = async (path, body) => (await desk.world.as('lead', 'POST', path, { body })).json.errors;
  const rule = { name: 'To Ann', on: ['opened'], conditions: {}, actions: { assignee: 'ann' } };
  expect(await refusal('/v1/ticket-rules', rule)).toMatchObject([{ path: '/actions/assignee' }]);
  const shift = { person: 'ann', from: '2026-01-07T00:00:00Z', to: '2026-01-08T00:00:00Z', reason: 'cover' };
  expect(await refusal('/v1/on-call/night/overrides', shift)).toMatchObject([{ path: '/person' }]);
  expect((await desk.li.get('/on-call')).text).toContain('noRole');
  const { mails } = await open();
  expect(mails.map(({ to }) => to).sort()).toEqual([bob, bob, clerk]);
});
