import { inboundLimits } from '@perennial/domain/desk/inbound/rules';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { notify } from '@perennial/store/platform/notification/notify';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { drainInbound } from '../actions/drain.ts';
import { type Inbox, openInbox } from './testing/inbox.ts';

let box: Inbox;
beforeAll(async () => {
  box = await openInbox();
});
beforeEach(() => {
  box.world.clock.now += 11 * 60_000;
});
afterAll(() => box.world.close());

const texts = async (no) =>
  (await box.timeline(no)).filter(({ kind }) => kind === 'message-received').map(({ data }) => data.text);

test('a contact’s message opens a ticket with the defaults, marked for triage, and its SLA counts from arrival', async () => {
  const receivedAt = box.world.clock.now - 3_600_000;
  const { outcome, ticket } = await box.receive({
    receivedAt,
    subject: '转发：Re: Labels are blank',
    quoted: '> a colleague’s report',
  });
  expect(outcome).toBe('opened');
  const opened = await box.ticket(ticket);
  expect(opened).toMatchObject({
    title: 'Labels are blank',
    site: 'acme-shanghai',
    module: 'inventory',
    level: 'P3',
    needsTriage: true,
  });
  expect(opened.requester).toMatchObject({ name: '王芳', email: 'Wang.Fang@acme.example' });
  expect(opened.description).toContain('a colleague’s report');
  expect(Date.parse(opened.clocks[0].dueAt)).toBe(receivedAt + 24 * 3_600_000);
});

test('a module that the text names wins over the customer’s default, and triage can move the ticket', async () => {
  const defaults = { module: 'quality', impact: 'site', urgency: 'critical' };
  await box.put('customers', {
    id: 'bohai',
    name: 'Bohai',
    ticketDefaults: defaults,
    contacts: [
      { name: '赵强', email: 'zhao@bohai.example' },
      { name: 'C', email: 'consultant@example.org' },
    ],
  });
  const open = async (over) =>
    box.ticket((await box.receive({ address: 'zhao@bohai.example', ...over })).ticket);
  expect(await open({})).toMatchObject({ module: 'quality', level: 'P1' });
  const { no, ...named } = await open({ text: 'The Inventory report fails', verified: false });
  expect(named).toMatchObject({ module: 'inventory', level: 'P2', unverified: true });

  expect((await box.li.post(`/tickets/${no}/triage`, { class: 'data', site: 'acme-shanghai' })).status).toBe(
    422,
  );
  const moved = (await box.li.post(`/tickets/${no}/triage`, { class: 'data', module: 'quality' })).json;
  expect(moved).toMatchObject({ module: 'quality', group: 'wms', context: { rollbackSteps: [] } });
  expect(moved.needsTriage).toBeUndefined();
});

test('only a verified outage is a P1, and only a verified sender adds readers', async () => {
  const outage = { subject: '系统挂了', cc: ['Friend@example.org'] };
  expect(await box.ticket((await box.receive(outage)).ticket)).toMatchObject({
    level: 'P1',
    cc: ['friend@example.org'],
  });
  const forged = await box.ticket((await box.receive({ ...outage, verified: false })).ticket);
  expect(forged).toMatchObject({ level: 'P3', unverified: true });
  expect(forged.cc).toBeUndefined();
  await box.receive({ ...outage, verified: false, thread: forged.no });
  expect((await box.ticket(forged.no)).cc).toBeUndefined();
  expect((await box.timeline(forged.no)).at(-1).data).toMatchObject({ via: 'email', unverified: true });
});

test('a token, a reference or a number threads, but only for a sender who may see the ticket', async () => {
  const { ticket: no, externalId } = await box.receive({ cc: ['friend@example.org'] });
  const ways = [{ thread: no }, { references: ['unknown', externalId] }, { subject: `回复：[${no}] x` }];
  for (const way of ways) {
    expect(await box.receive({ ...way, text: 'own' })).toMatchObject({ outcome: 'appended', ticket: no });
    const other = await box.receive({ ...way, address: 'zhao@bohai.example' });
    // The first two have that ticket's title as their subject.
    if (!way.subject) expect(other).toMatchObject({ outcome: 'triage', triage: { reason: 'otherCustomer' } });
    else expect(await box.ticket(other.ticket)).toMatchObject({ customer: 'bohai' });
    expect(await box.receive({ ...way, address: 'stranger@example.org' })).toMatchObject({
      outcome: 'triage',
    });
  }
  const subject = `回复：[${no}] ${(await box.ticket(no)).title}`;
  expect(await box.receive({ subject, address: 'zhao@bohai.example' })).toMatchObject({
    ticket: no,
    triage: { reason: 'otherCustomer' },
  });
  await box.receive({ thread: no, address: 'friend@example.org', text: 'cc' });
  await box.receive({ thread: no, address: 'consultant@example.org', text: 'consultant' });
  expect(await texts(no)).toEqual(['own', 'own', 'own', 'cc', 'consultant']);
});

test('an automatic reply neither ends a hold nor opens a ticket; a person’s reply ends it', async () => {
  const { ticket: no } = await box.receive({});
  await box.li.post(`/tickets/${no}/triage`, { class: 'data' });
  await box.li.post(`/tickets/${no}/hold`, { on: 'customer', reason: 'Which lot?' });
  expect(await box.receive({ thread: no, automatic: 'auto-reply' })).toMatchObject({ outcome: 'ignored' });
  expect((await box.receive({ automatic: 'auto-reply' })).ticket).toBeUndefined();
  expect((await box.ticket(no)).state).toBe('waiting');
  await box.receive({ thread: no });
  expect((await box.ticket(no)).state).toBe('triaged');
});

test('a reply follows a merge, and after closing opens a follow-up unless it only thanks', async () => {
  const [first, second] = [(await box.receive({})).ticket, (await box.receive({})).ticket];
  await box.li.post(`/tickets/${first}/merge`, { into: second });
  expect(await box.receive({ thread: first })).toMatchObject({ outcome: 'appended', ticket: second });
  await box.li.post(`/tickets/${second}/cancel`, { reason: 'solved itself' });
  expect(await box.receive({ thread: second, text: '好的，谢谢' })).toMatchObject({ outcome: 'ignored' });
  const again = await box.receive({ thread: second, text: 'Thanks.\nBut it is blank again.' });
  expect((await box.ticket(again.ticket)).description).toContain(`Follow-up to ${second}`);
});

test.each([
  ['好的，谢谢！\n\n发自我的iPhone', 'customer'],
  ['谢谢，还是不行', 'reply'],
])('after a solution, "%s" is kept, and the turn is: %s', async (text, turn) => {
  const { ticket: no } = await box.receive({});
  await box.li.post(`/tickets/${no}/answer`, { text: 'Use Export' });
  expect(await box.receive({ thread: no, text })).toMatchObject({ outcome: 'appended' });
  expect(await box.ticket(no)).toMatchObject({ state: 'resolved', turn });
});

test('status goes to the registered address, and another customer’s ticket reads as missing', async () => {
  const [own, foreign] = [
    await box.acme.open({ title: 'Ours' }),
    await box.bohai.open({ site: 'bohai-tianjin', title: 'Theirs' }),
  ];
  const ask = async (subject) => {
    const replyTo = { channel: 'email', address: 'forger@example.org' };
    const { id, outcome } = await box.receive({
      subject,
      text: '\n王芳\n质量部\n电话 5555 0101',
      verified: false,
      replyTo,
    });
    const [answer, ...more] = await box.deliveries(id);
    expect([outcome, answer.address, more]).toEqual(['answered', 'Wang.Fang@acme.example', []]);
    return answer.payload.text;
  };
  expect(await ask(`status ${own}`)).toMatch(
    new RegExp(`^${own} Ours \\(P1\\): New\\. .* is due by 2026-01-05`),
  );
  expect(await ask('查询')).toContain(own);
  expect(await ask(`status ${foreign}`)).toBe((await ask('status T-9999')).replace('T-9999', foreign));
});

test('a short report under the subject "status" is not lost', async () => {
  const { outcome } = await box.receive({
    subject: 'Status',
    text: 'Order 4711 stays in status "released" after shipping.',
  });
  expect(outcome).toBe('opened');
});

test('a bounce fails its delivery and shows on the ticket, for staff only', async () => {
  const no = await box.acme.open();
  const to = [{ id: 'requester', locale: 'en', contacts: { email: 'gone@acme.example' } }];
  const [sent] = notify({
    id: `bounces/${no}`,
    tenant: 'north',
    event: 'opened',
    about: no,
    now: 0,
    to,
    text: () => ({ subject: '', text: '' }),
  });
  await box.world.store.deliveries.queue([{ ...sent, state: 'sent' }]);
  const bounce = (final) =>
    box.receive({ address: '', bounce: { delivery: sent.id, reason: '550 no such user', final } });
  await bounce(false);
  expect(await box.deliveries(sent.id)).toMatchObject([{ state: 'sent' }]);
  expect(await bounce(true)).toMatchObject({ outcome: 'bounce', ticket: no });
  await bounce(true);
  expect(await box.deliveries(sent.id)).toMatchObject([{ state: 'parked', lastError: '550 no such user' }]);
  expect((await box.timeline(no)).slice(1)).toMatchObject([
    { kind: 'delivery-failed', data: { recipient: 'gone@acme.example' } },
  ]);
  expect((await box.acme.get(`/tickets/${no}/timeline`)).text).not.toMatch(
    /\b550\b|no such user|delivery-failed/,
  );
});

test('a flood waits in triage and is reported once, and does not use up the verified sender’s limit', async () => {
  const { max } = inboundLimits.floods[0];
  const drafts = Array.from({ length: max + 3 }, () => box.mail({ verified: false }));
  const stored = await box.world.store.inbound.accept('north', drafts);
  while (await drainInbound(box.deps));
  const outcomes = await Promise.all(stored.map(async ({ id }) => (await box.li.get(`/inbound/${id}`)).json));
  expect(outcomes.map(({ outcome, triage }) => triage?.reason ?? outcome)).toEqual([
    ...Array(max).fill('opened'),
    'flood',
    'flood',
    'flood',
  ]);
  expect(await box.deliveries('inbound-flood')).toHaveLength(1);
  expect((await box.receive({})).outcome).toBe('opened');
  const dismissed = await box.li.post(`/inbound/${stored.at(-1).id}/dismiss`, {
    reason: 'a loop',
    sameSender: true,
  });
  expect(dismissed.json).toEqual({ dismissed: 3 });
});

test('a crash before the outcome is stored doubles nothing, an outage loses nothing, and a poison message blocks nothing', async () => {
  const { store, clock } = box.world;
  const { ticket: no } = await box.receive({});
  const drafts = [box.mail({ subject: 'after a crash' }), box.mail({ thread: no, text: 'once' })];
  const [opening] = await store.inbound.accept('north', drafts);
  const later = async (deps) => {
    clock.now += 31_000;
    await drainInbound({ ...box.deps, ...deps });
  };
  const failing = (error) => () => Promise.reject(error);
  const down = new DomainError('flow.unavailable', msg('inbound.handled'));
  for (let i = 0; i < 5; i += 1)
    await later({
      command: failing(down),
      store: { ...store, inbound: { ...store.inbound, finish: failing(down) } },
    });
  await later({ store: { ...store, inbound: { ...store.inbound, finish: failing(down) } } });
  await later({});
  const tickets = (await store.tickets.list(box.world.scopeOf('lead'), { limit: 200 })).items;
  expect(tickets.filter(({ inbound }) => inbound === opening.id)).toHaveLength(1);
  expect(await texts(no)).toEqual(['once']);

  const [poison, next] = await store.inbound.accept('north', [box.mail({ thread: no }), box.mail({})]);
  for (let i = 0; i < 3; i += 1) await later({ command: failing(new TypeError('a bug')) });
  expect((await box.li.get(`/inbound/${poison.id}`)).json.triage.reason).toBe('failed');
  expect((await box.li.get(`/inbound/${next.id}`)).json.outcome).toBe('opened');
});

test('a reply to a stalled ticket reaches a person, and goes to triage once the watchdog gives up', async () => {
  const { store, clock } = box.world;
  const { ticket: no } = await box.receive({});
  const [reply] = await store.inbound.accept('north', [box.mail({ thread: no, text: '还是不行' })]);
  const attempt = async () => {
    clock.now += 31_000;
    const down = new DomainError('flow.unavailable', msg('service.workflowTimeout'));
    await drainInbound({ ...box.deps, command: () => Promise.reject(down) });
  };
  for (let i = 0; i < 9; i += 1) await attempt();
  const { items } = await store.deliveries.list(box.world.scopeOf('lead'), { ticket: no, limit: 50 });
  expect(items.map(({ payload }) => payload.text)).toEqual([expect.stringContaining('还是不行')]);
  expect((await box.li.get(`/inbound/${reply.id}`)).json.triage).toBeUndefined();
  await store.watchdog.save({
    id: `ticket/north/${no}`,
    tenant: 'north',
    fault: 'failing',
    restarts: [],
    obstacle: 'gaveUp',
  });
  await attempt();
  expect((await box.li.get(`/inbound/${reply.id}`)).json).toMatchObject({ outcome: 'triage', ticket: no });
});

test('any text can be stored and opens a valid ticket', async () => {
  const text = `\0\ud800${'长'.repeat(300_000)}`;
  const { ticket } = await box.receive({
    subject: `a\r\nBcc: x\ud800${'x'.repeat(5_000)}`,
    text,
    externalId: text,
  });
  const { title, description } = await box.ticket(ticket);
  expect([title.length, description.length <= 20_000, title.includes('\n')]).toEqual([200, true, false]);
});
