import { outageToken, replyToken } from '@perennial/channels/email/trace';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { remindOfTriage } from '../actions/answers.ts';
import { openInbox } from './testing/inbox.ts';

const [minute, hour] = [60_000, 3_600_000];
const master = Buffer.alloc(32, 7);
const box = await openInbox(() => ({ master }));
const { store, clock, scopeOf, app } = box.world;
// A vendor without a way to page has nobody on call.
await store.channels.put(scopeOf('administrator'), {
  id: 'sms',
  kind: 'aliyun-sms',
  name: 'SMS',
  enabled: true,
  settings: {},
  credentials: {},
});
beforeEach(() => {
  clock.now += 3 * hour;
});
afterAll(() => box.world.close());

const pagings = (id, kind = 'ticket') => store.pagings.list(scopeOf('lead'), { kind, id });
const linkOf = (no) => `/hooks/outage/north/${outageToken(master, 'north', no)}`;
const confirm = (link, body = 'down=yes') => app.request(link, { method: 'POST', body });
const firstDue = async (no) => {
  const clocks = (await box.ticket(no)).clocks.filter(
    ({ kind, state }) => kind === 'sla' && state !== 'cancelled',
  );
  return Math.min(...clocks.map(({ dueAt }) => Date.parse(dueAt)));
};
const waiting = async () => (await box.li.get('/inbound?outcome=triage')).json.items.map(({ id }) => id);
const doubtful = { subject: '系统好像有点不对劲', text: '' };

test('only the ticked form confirms an outage, once, and the P1 clock starts then', async () => {
  const { ticket: no, receivedAt } = await box.receive({ verified: false });
  clock.now += 5 * hour;
  expect((await app.request(`${linkOf(no)}?down=yes`)).status).toBe(200);
  expect((await confirm(linkOf(no), '')).status).toBe(422);
  expect((await confirm(`/hooks/outage/north/${replyToken(master, 'north', no)}`)).status).toBe(404);
  expect((await confirm(linkOf(no).replace('north', 'south'))).status).toBe(404);
  expect([(await box.ticket(no)).level, await pagings(no)]).toEqual(['P3', []]);

  for (const _ of [1, 2]) expect((await confirm(linkOf(no))).status).toBe(200);
  const { level, clocks } = await box.ticket(no);
  expect([level, await firstDue(no)]).toEqual(['P1', clock.now + hour]);
  expect(clocks.filter(({ state }) => state === 'breached')).toEqual([]);
  expect(await pagings(no)).toHaveLength(1);

  await box.li.post(`/tickets/${no}/priority`, { level: 'P3', reason: 'one printer' });
  expect(await firstDue(no)).toBe(receivedAt + 24 * hour);
  expect((await confirm(linkOf(no))).status).toBe(409);
});

test.each([23.5, 25])(
  'a confirmation after %s hours does not postpone the ticket’s own target',
  async (hours) => {
    const { ticket: no, receivedAt } = await box.receive({});
    clock.now += hours * hour;
    await confirm(linkOf(no));
    expect([(await box.ticket(no)).level, await firstDue(no)]).toEqual(['P1', receivedAt + 24 * hour]);
  },
);

test('reports of one site’s outage are linked and page once; another site’s, or a later one, pages again', async () => {
  const report = async (over = {}) => (await box.receive({ subject: '系统挂了', text: '', ...over })).ticket;
  const numbers = [...(await Promise.all([report(), report(), report()])), await report({ verified: false })];
  expect((await Promise.all(numbers.map((no) => pagings(no)))).flat()).toHaveLength(1);
  for (const no of numbers)
    expect(numbers).toContain((await store.tickets.get(scopeOf('lead'), no)).record.links[0]);
  expect(await pagings(await report({ address: 'zhao@bohai.example' }))).toHaveLength(1);
  clock.now += 3 * hour;
  const unverified = await report({ verified: false });
  expect(await pagings(unverified)).toHaveLength(1);
  expect(await pagings(await report()), 'a forged report does not silence a real one').toHaveLength(1);

  const [paged] = await waiting();
  await box.li.post(`/inbound/${paged}/dismiss`, { reason: 'no outage' });
  expect([await waiting(), (await pagings(unverified))[0].ended.by]).toEqual([[], 'li.wei']);
});

test('a doubtful mail opens a ticket, asks a person at once, and pages if nobody looks', async () => {
  const [unseen, seen, dismissed] = [
    await box.receive(doubtful),
    await box.receive(doubtful),
    await box.receive(doubtful),
  ];
  expect(unseen).toMatchObject({
    outcome: 'opened',
    triage: { reason: 'maybeOutage', dueAt: clock.now + 10 * minute },
  });
  expect(await box.deliveries('inbound-review')).toMatchObject([
    { recipient: 'boss', payload: { path: '/triage' } },
  ]);
  expect(await pagings(unseen.ticket)).toEqual([]);
  await box.li.post(`/tickets/${seen.ticket}/acknowledge`);
  await box.li.post(`/inbound/${dismissed.id}/dismiss`, { reason: 'one printer' });
  clock.now += 11 * minute;
  await remindOfTriage(box.deps);
  expect(await waiting()).toEqual([unseen.id]);
  expect(await pagings(unseen.ticket)).toHaveLength(1);

  expect((await box.li.post(`/inbound/${dismissed.id}/confirm-outage`)).status).toBe(409);
  expect((await box.li.post(`/inbound/${unseen.id}/confirm-outage`)).json.outcome).toBe('opened');
  expect(await firstDue(unseen.ticket)).toBe(unseen.receivedAt + hour);
  expect((await pagings(unseen.ticket)).map(({ ended }) => ended?.by).sort()).toEqual(['li.wei', undefined]);
  expect(await waiting()).toEqual([]);
});

test('confirming an outage reopens its resolved ticket, but not a cancelled one', async () => {
  const [answered, cancelled] = [await box.receive(doubtful), await box.receive(doubtful)];
  await box.li.post(`/tickets/${answered.ticket}/answer`, { text: 'It works again.' });
  await box.li.post(`/tickets/${cancelled.ticket}/cancel`, { reason: 'sent in error' });
  expect((await box.ticket(answered.ticket)).state).toBe('resolved');

  expect((await box.li.post(`/inbound/${answered.id}/confirm-outage`)).status).toBe(200);
  expect(await box.ticket(answered.ticket)).toMatchObject({ level: 'P1', state: 'in-progress' });
  expect((await box.li.post(`/inbound/${cancelled.id}/confirm-outage`)).json.code).toBe('inbound.refused');
  await box.li.post(`/inbound/${cancelled.id}/dismiss`, { reason: 'sent in error' });
  await box.li.post(`/tickets/${answered.ticket}/cancel`, { reason: 'over' });
});

test.each(['acknowledge', 'dismiss'])('an assignment is no review, and %s stops the page', async (action) => {
  const { id, ticket: no } = await box.receive(doubtful);
  expect((await box.li.post(`/tickets/${no}/assign`, { assignee: 'li.wei' })).status).toBe(200);
  clock.now += 11 * minute;
  await remindOfTriage(box.deps);
  if (action === 'dismiss') await box.li.post(`/inbound/${id}/dismiss`, { reason: 'one printer' });
  else await box.li.post(`/tickets/${no}/acknowledge`);
  expect(await pagings(no)).toMatchObject([{ ended: { by: 'li.wei' } }]);
});

test('a page about a doubtful mail leaves its sender’s page for an outage, which acknowledging stops', async () => {
  const { ticket: thread } = await box.receive({});
  const { ticket: other } = await box.receive(doubtful);
  clock.now += 11 * minute;
  await remindOfTriage(box.deps);
  expect(await pagings(other)).toHaveLength(1);
  await box.receive({ thread, text: '系统挂了' });
  await box.li.post(`/tickets/${thread}/acknowledge`);
  expect(await pagings(thread)).toMatchObject([{ ended: { how: 'acknowledged' } }]);
});

test('dismissing a review does not silence the P1 that its sender has confirmed meanwhile', async () => {
  const { id, ticket: no } = await box.receive(doubtful);
  clock.now += 11 * minute;
  await remindOfTriage(box.deps);
  expect((await confirm(linkOf(no))).status).toBe(200);
  expect((await box.li.post(`/inbound/${id}/dismiss`, { reason: 'one printer' })).status).toBe(200);
  expect((await pagings(no)).filter(({ ended }) => !ended)).toHaveLength(1);
});

test.each([
  ['an outage report', '系统挂了'],
  ['another doubt', doubtful.subject],
])('dismissing a review does not silence %s on the same ticket', async (_, text) => {
  const { id, ticket: thread } = await box.receive(doubtful);
  clock.now += 11 * minute;
  await remindOfTriage(box.deps);
  clock.now += hour;
  const second = await box.receive({ thread, subject: '', text });
  expect(second.emergency ?? second.unsure).toBe(true);
  clock.now += 11 * minute;
  await remindOfTriage(box.deps);
  const running = async () => (await pagings(thread)).filter(({ ended }) => !ended);
  await box.li.post(`/inbound/${id}/dismiss`, { reason: 'one printer' });
  expect(await running()).toHaveLength(1);
  if (second.unsure) await box.li.post(`/inbound/${second.id}/dismiss`, { reason: 'the same printer' });
  else await box.li.post(`/tickets/${thread}/acknowledge`);
  expect(await running()).toEqual([]);
});

test('a reply that repeats an outage’s subject reports no new one', async () => {
  const { ticket: thread } = await box.receive({ subject: '系统挂了', text: '' });
  const reply = { thread, subject: `【已扫描】回复：[${thread}] 系统挂了`, text: '收到\n\n> 系统挂了' };
  for (const [over, outcome] of [
    [{}, 'appended'],
    [{ automatic: 'auto-reply' }, 'ignored'],
    [{ address: 'stranger@example.org' }, 'triage'],
  ]) {
    const message = await box.receive({ ...reply, ...over });
    expect([message.outcome, message.emergency]).toEqual([outcome, undefined]);
  }
  const mislabelled = await box.receive({ automatic: 'auto-reply', text: '系统宕机了' });
  expect(mislabelled).toMatchObject({ outcome: 'triage', emergency: true });
});
