/** What the customer did not get, from the dispatcher to the agent and back. */

import { DeliveryFailed } from '@perennial/channels/port';
import { drainInbound } from '@perennial/features/desk/inbound/actions/drain';
import { aBody } from '@perennial/features/testing/tenant';
import { notify } from '@perennial/store/platform/notification/notify';
import { afterAll, expect, test } from 'vitest';
import { openMailDesk } from '../testing/mail-desk.ts';

const desk = await openMailDesk();
const { li, world, dispatch } = desk;
afterAll(() => world.close());

const [wrong, right] = ['wang.fnag@acme.example', 'wang.fang@acme.example'];
const { deliver } = dispatch.channels.email;
dispatch.channels.email.deliver = async (message) => {
  if (message.to.includes('fnag')) throw new DeliveryFailed('550 no such user', { retryable: false });
  return deliver(message);
};
const send = async () => {
  const mails = await desk.mails();
  await drainInbound(dispatch);
  return mails;
};
const open = (email = wrong, more = {}) =>
  li.open({ impact: 'user', urgency: 'normal', requester: { name: '王芳', email }, ...more });
const reply = async (no, outcome, text = 'Press F5.') => {
  world.clock.now += 1_000;
  await li.post(`/tickets/${no}/actions`, { steps: [{ command: 'reply', body: { text, outcome } }] });
};
const inboxAction = async (no) => (await li.get('/inbox')).json.items.find((item) => item.no === no)?.action;

test.each([
  ['resolve', 'resolved', 'resolved'],
  ['wait', 'new', 'waiting'],
])(
  'a refused reply (%s) comes back, and goes to the corrected address with a link of its own',
  async (outcome, back, state) => {
    const no = await open();
    await reply(no, outcome);
    await send();
    expect(await desk.ticket(no)).toMatchObject({ state: back, turn: 'reply' });
    expect(await inboxAction(no)).toBe('resend');
    expect((await li.get(`/tickets/${no}/deliveries`)).json.items.at(-1)).toMatchObject({
      address: wrong,
      state: 'failed',
      lastError: '550 no such user',
      isOpen: true,
    });
    expect(
      JSON.stringify([await desk.acme.get(`/tickets/${no}`), await desk.acme.get(`/tickets/${no}/timeline`)]),
    ).not.toMatch(/undelivered|no such user/);
    await send();

    const { json } = await li.post(`/tickets/${no}/deliveries/resend`, { address: wrong, to: right });
    expect(json).toMatchObject({ state, turn: 'customer', requester: { email: right } });
    const [mail, ...more] = await send();
    expect([mail.to, mail.text, more]).toEqual([right, expect.stringContaining('Press F5.'), []]);
    expect((await world.app.request(/\/hooks\/ticket\/\S+/.exec(mail.text)[0])).status).toBe(200);
    expect(await inboxAction(no)).toBeUndefined();
    expect((await li.post(`/tickets/${no}/deliveries/resend`, { address: wrong })).status).toBe(422);
  },
);

test('a second refusal comes back again, until the agent has told the customer otherwise', async () => {
  const no = await open();
  await reply(no, 'resolve');
  await li.post(`/tickets/${no}/close`);
  for (const _ of [1, 2]) {
    await send();
    expect(await inboxAction(no)).toBe('resend');
    await li.post(`/tickets/${no}/deliveries/resend`, { address: wrong });
  }
  await send();
  await li.post(`/tickets/${no}/deliveries/dismiss`, { address: wrong });
  expect([await inboxAction(no), (await desk.ticket(no)).turn]).toEqual([undefined, 'nobody']);
});

test('a lead’s replay that arrives ends the failure too', async () => {
  const no = await open();
  await reply(no, 'wait');
  await send();
  const refusing = dispatch.channels.email.deliver;
  dispatch.channels.email.deliver = deliver;
  await world.store.deliveries.replayAll(world.scopeOf('lead'), { ticket: no }, 'the mailbox exists now');
  await send();
  dispatch.channels.email.deliver = refusing;
  expect(await desk.ticket(no)).toMatchObject({ state: 'waiting', turn: 'customer' });
});

test('a wrong address in CC is replaced, and only it gets the message again', async () => {
  const no = await open(right);
  await li.post(`/tickets/${no}/cc`, { add: ['fnag@acme.example'] });
  await reply(no, 'wait');
  await send();
  await send();
  const { json } = await li.post(`/tickets/${no}/deliveries/resend`, {
    address: 'fnag@acme.example',
    to: 'qa@acme.example',
  });
  expect(json).toMatchObject({ state: 'waiting', cc: ['qa@acme.example'] });
  expect((await send()).map(({ to }) => to)).toEqual(['qa@acme.example']);
});

test('a webhook gets no default for an unknown module', async () => {
  await desk.put('webhooks', { id: 'erp', url: 'https://erp.example/hook' });
  const no = await open(right, {
    title: 'It is wrong',
    description: 'Since this morning.',
    unknown: ['module'],
  });
  await send();
  const { data } = desk.posts.find(({ json }) => json.data.no === no).json;
  expect([data.module, data.event.module, data.site]).toEqual([null, null, 'acme-shanghai']);
});

test('text below a quote leaves the personal link folded', async () => {
  const no = await open(right);
  await send();
  await reply(no, 'wait', 'Which template?');
  const { subject, text, token } = (await send()).find(({ to }) => to === right);
  const quote = text.trim().replace(/^/gm, '> ');
  const headers = { 'In-Reply-To': `<a.${token}@vendor.example>` };
  const answered = await desk.send({
    from: right,
    subject,
    text: `Hello\n\n${quote}\n\nThe small one.`,
    headers,
  });
  expect(answered.text).toMatch(/^Hello\s+The small one.$/);
});

test('no reply to a report shows its text to the customer’s other users, or loses a word of its sender', async () => {
  const report = {
    subject: 'Your quarterly report',
    text: 'The annual fee is CNY 60,000, of which half is unpaid.',
  };
  const to = [{ id: 'owner', contacts: { email: right }, locale: 'en' }];
  await world.store.deliveries.queue(
    notify({
      id: 'report',
      tenant: 'north',
      customer: 'acme',
      event: 'answer',
      about: 'Q-1',
      now: world.clock.now,
      to,
      text: () => report,
    }),
  );
  const quote = `-----Original Message-----\n${report.text}`;
  const first = await desk.send({
    from: right,
    subject: `Re: ${report.subject}`,
    text: `Printing fails.\n\n${quote}\n\nSince Monday.`,
  });
  const { ticket: no } = (await li.post(`/inbound/${first.id}/adopt`, { customer: 'acme' })).json;
  const headers = { 'In-Reply-To': `<${first.externalId}>` };
  const second = await desk.send({
    from: right,
    subject: `Re: ${report.subject}`,
    text: `And scanning.\n\n${quote}`,
    headers,
  });
  expect(second).toMatchObject({ outcome: 'appended', ticket: no });
  const seen = JSON.stringify([
    await desk.acme.get(`/tickets/${no}`),
    await desk.acme.get(`/tickets/${no}/timeline`),
  ]);
  expect(seen).toMatch(/^(?!.*60,000).*Printing fails.*Since Monday.*And scanning/s);
  const other = '-----Original Message-----\nA line that we never sent.';
  await desk.send({ from: right, subject: 'Again', text: `See below.\n\n${other}`, headers });
  expect((await desk.timeline(no)).at(-1)).toMatchObject({
    kind: 'note-added',
    data: { text: expect.stringContaining(other) },
  });
});

test('a P1 at night pages, and pages again with the reason when it is reopened on the next day', async () => {
  await desk.hire('ann');
  await desk.put('rotas', { id: 'duty', name: 'Duty', people: ['ann'], startsOn: '2026-01-01' });
  const module = await world.store.registers.get(world.scopeOf('lead'), 'modules', aBody().module);
  await desk.put('modules', { ...module, checks: [] });
  const pageText = async (no) => {
    await desk.page(no);
    return (await send()).find(({ notice, subject }) => notice.event === 'page' && subject.includes(no))
      ?.text;
  };
  world.clock.now += 17 * 3_600_000;
  const no = await desk.acme.open({
    impact: 'user',
    urgency: 'normal',
    unknown: ['impact'],
    description: '整个系统都登不上了，全厂停工',
  });
  expect(await pageText(no)).toContain('全厂停工');
  const fix = { summary: 'Restarted', class: 'configuration' };
  const checks = ['function', 'data', 'regression'].map((kind) => ({ kind, result: 'pass' }));
  await li.post(`/tickets/${no}/actions`, { steps: [{ command: 'fix', body: fix }] });
  expect((await li.post(`/tickets/${no}/verify`, { checks })).json.state).toBe('resolved');
  world.clock.now += 6 * 3_600_000;
  await desk.acme.post(`/tickets/${no}/reopen`, { reason: '早班又登不上了' });
  expect(await pageText(no)).toContain('早班又登不上了');
});
