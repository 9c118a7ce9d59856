import { afterAll, beforeAll, expect, test } from 'vitest';
import { aContract } from '../../../testing/tenant.ts';
import { remindOfTriage } from '../actions/answers.ts';
import { processInbound } from '../actions/process.ts';
import { type Inbox, openInbox } from './testing/inbox.ts';

let box: Inbox;
beforeAll(async () => {
  box = await openInbox();
});
afterAll(() => box.world.close());

const adopt = (message, body) => box.li.post(`/inbound/${message.id}/adopt`, body);

test.each([
  ['unknownSender', { address: 'nobody@example.org' }],
  ['severalCustomers', { address: 'consultant@example.org' }],
  ['fromStaff', { address: 'li.wei@vendor.example' }],
  ['unclear', { subject: '', text: ' ' }],
  ['tooLarge', { fault: 'tooLarge' }],
])('%s waits in the triage inbox and gets no answer', async (reason, over) => {
  const { id } = await box.receive(over);
  const { items } = (await box.li.get('/inbound?outcome=triage')).json;
  expect(items.find((one) => one.id === id).triage.reason).toBe(reason);
  expect(await box.deliveries(id)).toEqual([]);
});

test('the inbox has its own clock, and the leads are reminded once', async () => {
  await box.receive({ address: 'early@example.org' });
  await remindOfTriage(box.deps);
  expect(await box.deliveries('inbound-overdue')).toEqual([]);
  box.world.clock.now += 31 * 60_000;
  await remindOfTriage(box.deps);
  await remindOfTriage(box.deps);
  expect(await box.deliveries('inbound-overdue')).toMatchObject([
    { recipient: 'boss', payload: { text: expect.stringContaining('early@example.org') } },
  ]);
  const { waiting, overdue } = (await box.li.get('/inbound-summary')).json;
  expect([waiting > 0, overdue]).toEqual([true, waiting]);
});

test('adopting opens one ticket from when the message arrived, and links the sender until that is undone', async () => {
  const from = { address: 'new@acme.example' };
  const message = await box.receive(from);
  box.world.clock.now += 600_000;
  const body = { customer: 'acme', name: '周新', remember: true };
  const replies = await Promise.all([adopt(message, body), adopt(message, body)]);
  expect(replies.map(({ status }) => status).sort()).toEqual([200, 409]);
  const ticket = await box.ticket(replies.find(({ status }) => status === 200).json.ticket);
  expect(ticket.requester).toEqual({ name: '周新', email: 'new@acme.example' });
  expect(Date.parse(ticket.openedAt)).toBe(message.receivedAt);
  expect((await box.receive(from)).outcome).toBe('opened');

  const [link] = (await box.li.get('/senders')).json.items;
  expect((await box.world.as('agent', 'DELETE', `/v1/senders/${link.id}?reason=left`)).status).toBe(200);
  expect((await box.receive(from)).outcome).toBe('triage');
});

test('a message that no contract covers stays, with the cause, and can be adopted once there is one', async () => {
  const message = await box.receive({ address: 'it@gamma.example' });
  expect(message.triage).toMatchObject({ reason: 'refused', detail: expect.stringContaining('gamma') });
  expect((await adopt(message, { customer: 'gamma' })).json.code).toBe('inbound.refused');
  await box.world.store.contracts.put(box.world.scopeOf('lead'), aContract('gamma'), { reason: undefined });
  expect((await adopt(message, { customer: 'gamma' })).json.outcome).toBe('opened');
});

test('a wrong choice is refused and changes nothing', async () => {
  const message = await box.receive({ address: 'someone@example.org' });
  const wrong = [
    {},
    { customer: 'none' },
    { ticket: 'T-9999' },
    { customer: 'acme', person: 'li.wei' },
    { customer: 'acme', site: 'bohai-tianjin' },
  ];
  for (const body of wrong) expect((await adopt(message, body)).status, JSON.stringify(body)).toBe(422);
  expect((await box.li.get(`/inbound/${message.id}`)).json.triage.reason).toBe('unknownSender');
});

test('a dismissed message can still be added to a ticket, and a colleague who forwards one is not linked', async () => {
  const no = await box.acme.open();
  const message = await box.receive({ address: 'li.wei@vendor.example', text: 'forwarded' });
  await box.li.post(`/inbound/${message.id}/dismiss`, { reason: 'by mistake' });
  expect((await adopt(message, { ticket: no, remember: true })).json).toMatchObject({
    outcome: 'appended',
    ticket: no,
  });
  expect((await box.receive({ address: 'li.wei@vendor.example' })).outcome).toBe('triage');
});

test('a deactivated person is no longer a known sender', async () => {
  const person = { id: 'left', name: 'Left', customer: 'acme', contacts: { email: 'left@acme.example' } };
  await box.put('people', person);
  expect((await box.receive({ address: 'left@acme.example' })).sender).toMatchObject({ person: 'left' });
  await box.world.store.identity.activation.deactivate(
    box.world.scopeOf('administrator'),
    'left',
    'has left',
  );
  expect((await box.receive({ address: 'left@acme.example' })).outcome).toBe('triage');
});

test('an unverified emergency pages at a limited rate, until somebody handles it', async () => {
  const { store, scopeOf } = box.world;
  const outage = (address) => box.receive({ address, verified: false, subject: 'The system is down' });
  const pagings = (kind, id) => store.pagings.list(scopeOf('lead'), { kind, id });
  const senders = [
    'a@example.org',
    'a@example.org',
    'wang.fang@acme.example',
    'b@example.org',
    'c@example.org',
  ];
  const messages = [];
  for (const address of senders) messages.push(await outage(address));
  expect(messages.map(({ pagedAt }) => pagedAt !== undefined)).toEqual([true, false, true, true, false]);

  const [adopted, , { ticket }, dismissed] = messages;
  const all = async () => [
    ...(await pagings('triage', adopted.id)),
    ...(await pagings('ticket', ticket)),
    ...(await pagings('triage', dismissed.id)),
  ];
  expect((await all()).map(({ ended }) => ended)).toEqual([undefined, undefined, undefined]);
  expect((await box.ticket((await adopt(adopted, { customer: 'acme' })).json.ticket)).level).toBe('P1');
  await box.li.post(`/tickets/${ticket}/acknowledge`);
  await box.li.post(`/inbound/${dismissed.id}/dismiss`, { reason: 'a hoax' });
  expect((await all()).map(({ ended }) => ended?.by)).toEqual(['li.wei', 'li.wei', 'li.wei']);
  box.world.clock.now += 3_600_001;
  expect((await outage('c@example.org')).pagedAt).toBeDefined();
});

test.each([
  ['a known sender, as a new ticket', 'zhao@bohai.example', false],
  ['a stranger, as a new ticket', 'stranger@example.org', false],
  ['a known sender, onto a ticket', 'zhao@bohai.example', true],
  ['a known sender, whose mail was too large', 'zhao@bohai.example', false, 'tooLarge'],
])(
  "an adopted reply shows nothing of another customer's ticket: %s",
  async (_, address, isAppended, fault) => {
    const secret = 'The secret stock report shows the wrong lots since Monday.';
    const { ticket: no } = await box.receive({ subject: 'secret title', text: secret });
    const text = `us too\n\nOn Monday, Support wrote:\n> ${secret}`;
    const held = await box.receive({ subject: `Re: [${no}] secret title`, text, address, fault });
    const target = isAppended ? { ticket: (await box.receive({ address })).ticket } : { customer: 'bohai' };
    const { ticket } = (await adopt(held, target)).json;
    const shown = JSON.stringify([await box.ticket(ticket), await box.timeline(ticket)]);
    expect(shown).toContain('us too');
    expect(shown).not.toContain('secret');
  },
);

test("a colleague's reply that an ended ticket refused shows another customer nothing of it", async () => {
  const { store, scopeOf, clock } = box.world;
  const address = 'chen@vendor.example';
  await box.put('people', { id: 'chen', name: 'Chen', contacts: { email: address } });
  const grant = { person: 'chen', role: 'agent', from: clock.now, expiresAt: clock.now + 60_000 };
  await store.identity.grants.grant(scopeOf('administrator'), { ...grant, reason: 'test' });
  const { ticket: no } = await box.receive({ subject: 'secret title' });
  await box.li.post(`/tickets/${no}/cancel`, { reason: 'a duplicate' });
  const reply = { address, thread: no, staffReply: 'public', text: 'one more' };
  const held = await box.receive({ ...reply, subject: `Re: [P1] [${no}] secret title` });
  expect(held.triage.reason).toBe('refused');
  const { ticket } = (await adopt(held, { customer: 'bohai' })).json;
  const shown = JSON.stringify([await box.ticket(ticket), await box.timeline(ticket)]);
  expect(shown).toContain('one more');
  expect(shown).not.toContain('secret');
});

test.each([
  ['a page that names a ticket', 'li.wei@vendor.example', true, []],
  ['a page about a waiting message', 'li.wei@vendor.example', false, [`${'a'.repeat(40)}@vendor.example`]],
  ['a report', 'consultant@example.org', false, [`${'b'.repeat(40)}@vendor.example`]],
])(
  'an adopted reply to %s shows another customer nothing of it',
  async (_, address, isTicket, references) => {
    const no = isTicket ? (await box.receive({ subject: 'secret title' })).ticket : '';
    const text = 'a new question\n\nOn Monday, Support wrote:\n> secret title';
    const held = await box.receive({
      address,
      subject: `Re: 疑似宕机：${no} secret title`,
      text,
      references,
    });
    const { ticket } = (await adopt(held, { customer: 'bohai' })).json;
    const read = async (part) => (await box.bohai.get(`/tickets/${ticket}${part}`)).text;
    const shown = [await read(''), await read('/timeline')].join();
    expect(shown).toContain(ticket);
    expect(shown).not.toContain('secret');
    // The quoted lines may be the sender's, so staff read them.
    const all = JSON.stringify([await box.ticket(ticket), await box.timeline(ticket)]);
    expect(all).toContain('a new question');
    expect(all).toContain('secret title');
  },
);

test("a reply to all that is adopted for another customer leaves the first one's people behind", async () => {
  const { ticket: thread } = await box.receive({ subject: 'secret title' });
  const held = await box.receive({ address: 'zhao@bohai.example', thread, cc: ['clerk@acme.example'] });
  const { ticket } = (await adopt(held, { customer: 'bohai' })).json;
  expect((await box.ticket(ticket)).cc ?? []).toEqual([]);
});

test.each([
  ['marked', 'On Monday, Support wrote:\n> the secret note\n\na new question'],
  [
    'unmarked',
    'a new question\n\n-----Original Message-----\nFrom: Support\nSent: Monday\n\nthe secret note\n> 3 days',
  ],
  ['ruled', 'see the log\n------\na new question\n\n________\nFrom: Support\n\nthe secret note'],
])('a reply that is adopted as a new ticket loses its %s quote, which may be a note', async (_, text) => {
  const { ticket: thread } = await box.receive({ subject: 'Labels' });
  const held = await box.receive({ address: 'private@example.org', thread, subject: 'Re: Labels', text });
  const { title, description } = await box.ticket((await adopt(held, { customer: 'acme' })).json.ticket);
  expect([title, description]).toEqual(['Labels', expect.stringContaining('a new question')]);
  expect(description).not.toContain('secret');
});

test('after a refiling, a reply brings nothing from the first customer, who cannot continue the ticket', async () => {
  const cc = ['clerk@acme.example'];
  const { ticket: thread } = await box.receive({ subject: 'secret title', cc });
  const requester = { name: '赵强', email: 'zhao@bohai.example' };
  const refiled = await box.li.post(`/tickets/${thread}/refile`, {
    site: 'bohai-tianjin',
    requester,
    messages: [],
  });
  expect(refiled.status).toBe(200);
  const reply = { thread, subject: `Re: [${thread}] secret title` };
  for (const address of ['clerk@acme.example', 'wang.fang@acme.example'])
    expect((await box.receive({ ...reply, address })).outcome).toBe('triage');
  expect((await box.receive({ ...reply, address: requester.email, cc })).ticket).toBe(refiled.json.no);
  expect((await box.ticket(refiled.json.no)).cc ?? []).toEqual([]);
});

test('an adopted reply to somebody else keeps its subject and quote', async () => {
  const references = [`${'c'.repeat(40)}.camel@example.org`];
  const text = 'see below\n\n> the printer jams';
  const held = await box.receive({ address: 'new@example.org', subject: 'Re: Labels', text, references });
  const { ticket } = (await adopt(held, { customer: 'bohai' })).json;
  expect(await box.ticket(ticket)).toMatchObject({
    title: 'Labels',
    description: expect.stringContaining('jams'),
  });
});

test("a former colleague's address does not become a customer's", async () => {
  const { store, scopeOf } = box.world;
  const email = 'gone@vendor.example';
  const person = { id: 'gone', name: 'Gone', roles: [], groups: [], locale: 'en', timeZone: 'Asia/Shanghai' };
  await store.registers.put(
    scopeOf('administrator'),
    'people',
    [{ ...person, contacts: { email } }],
    undefined,
  );
  await store.identity.activation.deactivate(scopeOf('administrator'), 'gone', 'left');
  const held = await box.receive({ address: email });
  const { ticket } = (await adopt(held, { customer: 'acme', remember: true })).json;
  expect((await box.ticket(ticket)).requester.email).toBeUndefined();
  expect((await box.receive({ address: email })).outcome).toBe('triage');
  await box.li.post(`/tickets/${ticket}/cc`, { add: [email] });
  expect((await box.ticket(ticket)).cc).toEqual([email]);
  expect((await box.receive({ address: email, thread: ticket })).outcome).toBe('triage');
});

test('linking a sender takes their other waiting mail along, into the ticket that it answers', async () => {
  const address = 'newcomer@acme.example';
  const first = await box.receive({ address, externalId: 'first@acme.example' });
  const second = await box.receive({ address, text: 'With lot numbers', references: ['first@acme.example'] });
  const stranger = await box.receive({ address: 'stranger@example.org' });
  const { ticket } = (await adopt(first, { customer: 'acme', remember: true })).json;
  for (const { message } of await box.world.store.inbound.lease(10)) await processInbound(box.deps, message);
  const read = async ({ id }) => (await box.li.get(`/inbound/${id}`)).json;
  expect(await read(second)).toMatchObject({ outcome: 'appended', ticket });
  expect((await read(stranger)).outcome).toBe('triage');
});
