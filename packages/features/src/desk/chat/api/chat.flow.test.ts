import { randomUUID } from 'node:crypto';
import { createLogger } from '@perennial/service-kit/logger';
import { inboundContract } from '@perennial/testkit/channels/inbound-contract';
import { SignJWT, UnsecuredJWT } from 'jose';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { processInbound } from '../../inbound/actions/process.ts';
import { type Desk, openDesk } from '../../ticket/api/testing/desk.ts';
import { converse } from '../actions/converse.ts';

const keys = { acme: 'a'.repeat(32), bohai: 'b'.repeat(32) };
let desk: Desk;
let foreignTicket = '';

beforeAll(async () => {
  desk = await openDesk();
  const { store, scopeOf } = desk.world;
  foreignTicket = await desk.bohai.open({ site: 'bohai-tianjin', title: 'Only for Bohai' });
  for (const [customer, signingKey] of Object.entries(keys))
    await store.channels.put(scopeOf('administrator'), {
      id: customer,
      kind: 'widget',
      name: customer,
      enabled: true,
      credentials: { signingKey },
      settings: { customer, origins: [`https://erp.${customer}.example/`] },
    });
  const body = `Choose **Reprint**. ${'标签很长。'.repeat(600)}`;
  const { no } = (await desk.li.post('/articles', { title: 'Reprint a label', body, visibility: 'public' }))
    .json;
  await desk.li.post(`/articles/${no}/submit`, { rev: 1 });
  await desk.world.as('lead', 'POST', `/v1/articles/${no}/publish`, { body: { rev: 2 } });
});
afterAll(() => desk.world.close());
beforeEach(() => pass(61));

const pass = (seconds: number): void => {
  desk.world.clock.now += seconds * 1_000;
};
const ticket = async (no: string) =>
  (await desk.world.store.tickets.get(desk.world.scopeOf('lead'), no)).record;

const token = (claims = {}, key = keys.acme, seconds = 300) =>
  new SignJWT({ sub: randomUUID(), name: 'Chen', ...claims })
    .setProtectedHeader({ alg: 'HS256' })
    .setExpirationTime(desk.world.clock.now / 1_000 + seconds)
    .sign(Buffer.from(key));

const widget = (channel: string, method: string, path: string, bearer = '', more = {}) =>
  desk.world.as(undefined, method, `/hooks/widget/north/${channel}/${path}`, {
    headers: { 'authorization': `Bearer ${bearer}`, 'accept-language': 'en' },
    ...more,
  });

const aChat = async (claims = {}) => {
  const { session } = (await widget('acme', 'POST', 'session', await token(claims))).json;
  const post = (body: object, key?: string) => {
    pass(1);
    return widget('acme', 'POST', 'messages', session, { body, key });
  };
  return {
    session,
    post,
    say: async (text: string, key?: string) => (await post({ text }, key)).json,
    read: async () => (await widget('acme', 'GET', 'chat', session)).json,
  };
};

const reply = (no: string, text: string, visibility = 'public') => {
  pass(1);
  return desk.li.post(`/tickets/${no}/updates`, { text, visibility });
};

test('when unsure it offers a title, and quotes the article only on request', async () => {
  const chat = await aChat();
  const { lines, choices } = await chat.say('Cancel the reprint of a label');
  expect(lines.at(-1).articles).toEqual([
    { no: expect.any(String), title: 'Reprint a label', passage: expect.stringMatching(/^Choose Reprint/) },
  ]);
  const { json } = await chat.post({ choice: choices.at(-1).id });
  expect(json.lines.at(-1).articles[0].excerpt).toMatch(/^Choose Reprint/);
});

test('only a question that no article comes close to is listed as a gap', async () => {
  const chat = await aChat();
  for (const question of [
    'Cancel the reprint of a label',
    'Calibrate the torque wrench',
    'Choose a holiday calendar for the second plant',
  ])
    await chat.say(question);
  const gaps = async () => (await desk.li.get('/search-misses')).json.items.map(({ query }) => query);
  expect(await gaps()).toEqual([
    'choose a holiday calendar for the second plant',
    'calibrate the torque wrench',
  ]);
});

test('it cites an article, says when it has none, and opens a ticket with the ERP’s context', async () => {
  const chat = await aChat({ site: 'acme-shanghai', module: 'quality', screen: 'Inspection plan 7' });
  expect((await chat.say('How do I reprint a label?')).lines.at(-1).articles).toMatchObject([
    { title: 'Reprint a label' },
  ]);
  expect((await chat.say('The sample size is wrong')).lines.at(-1).text).toMatch(/no reliable answer/);
  expect((await chat.post({ choice: 'open' })).json.lines.at(-1).text).toMatch(/How badly/);
  // Two clicks at once, each with its own key.
  await Promise.all([1, 2].map(() => chat.post({ choice: 'impact:blocked' })));
  const { ticket: no } = await chat.read();
  const record = await ticket(no);
  expect(record).toMatchObject({
    channel: 'chatbot',
    title: 'The sample size is wrong',
    module: 'quality',
    level: 'P2',
  });
  expect(record.description).toMatch(/Inspection plan 7.*Chen: How do I reprint a label/s);
  expect((await desk.acme.get('/tickets')).json.items).toHaveLength(1);
  const { text } = (await chat.say('my tickets')).lines.at(-1);
  expect(text).toMatch(new RegExp(`${no}.*P2.*2026-01-05 13:`));
  expect(text).not.toContain(foreignTicket);
  expect((await chat.say(foreignTicket)).lines.at(-1).text).not.toContain('Only for Bohai');
});

test('a person gets the transcript, the assistant falls silent, and only public replies come back', async () => {
  const chat = await aChat();
  await chat.say('What if the system is down at night?');
  const { ticket: no, withPerson } = await chat.say('talk to a human');
  expect(withPerson).toBe(true);
  expect(await ticket(no)).toMatchObject({
    level: 'P3',
    description: expect.stringMatching(/Assistant: I have no reliable/),
  });
  for (const _ of [1, 2])
    expect((await chat.say('How do I reprint a label?', 'once')).lines.at(-1).from).toBe('user');
  expect((await chat.post({ text: 'Other words' }, 'once')).status).toBe(409);
  const { items } = (await desk.li.get(`/tickets/${no}/timeline`)).json;
  expect(items.filter(({ kind }) => kind === 'message-received')).toHaveLength(1);
  await reply(no, 'A secret note', 'internal');
  await reply(no, 'I am looking at it');
  const { lines } = await chat.read();
  expect(lines.filter(({ from }) => from === 'agent')).toMatchObject([{ text: 'I am looking at it' }]);
  await desk.li.post(`/tickets/${no}/cancel`, { reason: 'Answered' });
  expect((await chat.read()).withPerson).toBe(false);
});

test('a transcript has nothing of the tickets that the user looked up', async () => {
  const other = await desk.acme.open({ title: 'Recall of lot 7' });
  const chat = await aChat();
  expect((await chat.post({ choice: 'status' })).text).toContain('Recall of lot 7');
  const { ticket: no } = await chat.say('talk to a human');
  expect(no).not.toBe(other);
  expect((await ticket(no)).description).not.toContain('Recall of lot 7');
  await desk.li.post(`/tickets/${other}/cancel`, { reason: 'Done' });
});

test('an agent’s reply to a ticket of the chat makes the next message an answer to it', async () => {
  const chat = await aChat({ sub: 'returns', module: 'quality' });
  for (const text of ['1', 'It hangs']) await chat.say(text);
  const { ticket: no } = await chat.say('1');
  await reply(no, 'Which order?');
  expect((await chat.say('2')).withPerson).toBe(true);
  pass(3 * 86_400);
  expect((await (await aChat({ sub: 'returns' })).read()).withPerson).toBe(false);
  pass(-3 * 86_400);
});

test('an outage is one P1, even past the rate limit', async () => {
  const chat = await aChat();
  for (let i = 0; i < 20; i += 1) await chat.say('hello');
  expect((await chat.post({ text: 'hello' })).status).toBe(429);
  const { ticket: no } = await chat.say('系统挂了');
  expect((await ticket(no)).level).toBe('P1');
  pass(60);
  expect((await chat.say('The system is still down')).ticket).toBe(no);
  for (const body of [{ text: 'x'.repeat(2_001) }, {}, { text: 'a', choice: 'b' }])
    expect((await chat.post(body)).status).toBe(422);
});

test('a ticket that is refused waits in the triage inbox, with what the user adds', async () => {
  const { store, scopeOf } = desk.world;
  const signingKey = 'g'.repeat(32);
  await store.channels.put(scopeOf('administrator'), {
    id: 'gamma',
    kind: 'widget',
    name: 'No contract',
    enabled: true,
    credentials: { signingKey },
    settings: { customer: 'gamma', origins: ['https://erp.gamma.example'] },
  });
  const { session } = (await widget('gamma', 'POST', 'session', await token({}, signingKey))).json;
  const say = async (text: string) =>
    (await widget('gamma', 'POST', 'messages', session, { body: { text } })).json;
  expect((await say('agent')).lines.at(-1).text).toMatch(/could not open a ticket myself/);
  expect(await say('It is about an invoice')).toMatchObject({ withPerson: true });
  const { items } = await store.inbound.list(scopeOf('lead'), { outcome: 'triage', limit: 9 });
  expect(items.map(({ triage }) => triage.reason).sort()).toEqual(['refused', 'wantsPerson']);
});

test('on WeCom a turn is one message that fits, with numbered choices, and a repeat is the same', async () => {
  const { store, clock, flow } = desk.world;
  const command = (workflowId, envelope) => flow.answer({ workflowId, envelope });
  const deps = { store, command, now: () => clock.now, logger: createLogger('test', 'silent') };
  const replyTo = { channel: 'wecom-kf', address: 'kf/wm1' };
  const say = (text: string, id = randomUUID(), attachments = []) =>
    converse(
      deps,
      {
        tenant: 'north',
        id,
        text,
        attachments,
        replyTo,
        receivedAt: clock.now,
        from: { address: 'wm1', verified: true },
      },
      { customer: 'acme', name: '王芳' },
    );
  const [answer, ...more] = await say('reprint a label');
  expect([more, Buffer.byteLength(answer) <= 2_048]).toEqual([[], true]);
  expect(answer).toMatch(/\[K-1001\].*1\. 问题已解决\n2\. 提交工单\n3\. 转人工$/s);
  for (const text of ['2', '2']) await say(text);
  const opened = await say('1', 'last');
  expect(await say('1', 'last')).toEqual(opened);
  const [no] = /T-\d+/.exec(opened[0]);
  expect(await ticket(no)).toMatchObject({ channel: 'wecom', module: 'quality', replyTo });
  const { sha256 } = await store.attachments.put(desk.world.scopeOf('lead'), {
    bytes: Buffer.from('x'),
    type: 'image/png',
  });
  const picture = { sha256, name: 'a.png', type: 'image/png', bytes: 1 };
  expect((await say('', 'picture', [picture]))[0]).toContain(`已补充到工单 ${no}`);
  await say('人工');
  expect(await say('在吗')).toEqual([]);
});

describe('the widget', () => {
  test('may be framed by its own origins only', async () => {
    const { headers } = await widget('acme', 'GET', 'frame');
    expect(headers.get('content-security-policy')).toMatch(
      /frame-ancestors https:\/\/erp\.acme\.example(;|$)/,
    );
    expect([headers.get('x-frame-options'), headers.get('set-cookie')]).toEqual([null, null]);
    expect((await widget('acme', 'GET', 'widget.js')).headers.get('x-frame-options')).toBe('DENY');
    expect((await widget('nobody', 'GET', 'frame')).status).toBe(404);
    for (const origin of [
      '*',
      'https://*.example.com',
      'https://a.example; script-src *',
      'https://a.example/erp',
    ]) {
      const body = {
        kind: 'widget',
        name: 'x',
        settings: { customer: 'acme', origins: [origin] },
        credentials: { signingKey: keys.acme },
      };
      const { json } = await desk.world.as('administrator', 'PUT', '/v1/channels/bad', { body });
      expect(json.errors[0].path).toBe('/settings/origins/0');
    }
  });

  test('refuses a token that is expired, long-lived, unsigned, incomplete or another customer’s', async () => {
    const exp = desk.world.clock.now / 1_000 + 60;
    for (const bad of [
      await token({}, keys.acme, -120),
      await token({}, keys.acme, 3_600),
      await token({}, keys.bohai),
      await token({ site: 'bohai-tianjin' }),
      await token({ name: undefined }),
      new UnsecuredJWT({ sub: 'a', name: 'a', exp }).encode(),
      (await aChat()).session,
      '',
    ])
      expect((await widget('acme', 'POST', 'session', bad)).status).toBe(401);
    expect((await widget('acme', 'GET', 'chat', await token())).status).toBe(401);
  });

  test('keeps customers apart, whatever a token claims', async () => {
    const chat = await aChat({ sub: 'same', customer: 'bohai' });
    expect(JSON.stringify(await chat.say('my tickets'))).not.toContain('Only for Bohai');
    expect((await widget('bohai', 'GET', 'chat', chat.session)).status).toBe(401);
    const { session } = (await widget('bohai', 'POST', 'session', await token({ sub: 'same' }, keys.bohai)))
      .json;
    expect((await widget('bohai', 'GET', 'chat', session)).json.lines).toHaveLength(1);
  });

  test('refuses a key that another customer’s widget has too', async () => {
    const { store, scopeOf } = desk.world;
    const settings = { customer: 'bohai', origins: ['https://erp.bohai.example'] };
    const copy = {
      id: 'copy',
      kind: 'widget',
      name: 'Copy',
      enabled: true,
      settings,
      credentials: { signingKey: keys.acme },
    };
    await store.channels.put(scopeOf('administrator'), copy);
    expect((await widget('copy', 'POST', 'session', await token())).json.detail).toMatch(/another customer/);
    await store.channels.remove(scopeOf('administrator'), 'copy', 'a mistake');
  });
});

inboundContract(
  'the portal’s chat',
  () => ({
    channel: 'chatbot',
    store: desk.world.store,
    tenant: 'north',
    customer: 'acme',
    foreignTicket,
    async submit({ id, text }) {
      for (const [i, body] of [
        { choice: 'menu' },
        { choice: 'open' },
        { text },
        { choice: 'module:quality' },
        { choice: 'impact:user' },
      ].entries())
        expect((await desk.acme.post('/chat/messages', body, `${id}/${i}`)).status).toBe(200);
    },
  }),
  { authenticates: true },
);

/** Processes what is due after the pause, and returns the user's entries in the triage inbox. */
const triageAfter = async (seconds: number, sub: string) => {
  const { store, clock } = desk.world;
  pass(seconds);
  for (const { message } of await store.inbound.lease(50))
    await processInbound({ store, now: () => clock.now }, message);
  return (await desk.li.get('/inbound?outcome=triage')).json.items.filter(({ from }) => from.address === sub);
};

test.each([
  [['金额算得不对'], 1],
  [['金额算得不对', '单号是 7', '谢谢'], 1],
  [['系统好像有点不对劲'], 1],
  [['1', '金额算得不对', '1'], 1],
  [['1', '金额算得不对', '1', '就我一个人'], 0],
  [['1', '金额算得不对', '取消'], 0],
  [['How do I reprint a label?'], 0],
  [['hello', '1'], 0],
])('leaving after %j puts %i report into the triage inbox', async (texts, count) => {
  const sub = randomUUID();
  const chat = await aChat({ sub });
  for (const text of texts) await chat.say(text);
  expect(await triageAfter(170, sub)).toEqual([]);
  expect((await triageAfter(11, sub)).map(({ text }) => text)).toEqual(
    Array(count).fill(expect.stringContaining('不对')),
  );
});

test('a user who returns finishes the report, or finds the ticket that an agent made of it', async () => {
  const [slow, gone] = [await aChat({ sub: 'slow' }), await aChat({ sub: 'gone' })];
  for (const chat of [slow, gone]) for (const text of ['1', 'It hangs', '1']) await chat.say(text);
  const [{ id, triage }] = await triageAfter(181, 'gone');
  expect(triage.reason).toBe('leftChat');
  expect((await slow.say('just me')).ticket).toMatch(/^T-/);
  expect(await triageAfter(1, 'slow')).toEqual([]);
  const { ticket: no } = (await desk.li.post(`/inbound/${id}/adopt`, { customer: 'acme' })).json;
  expect((await ticket(no)).description).toContain('Chat transcript');
  expect(await gone.say('just me')).toMatchObject({ ticket: no, withPerson: true });
});

test('an outage of a customer with two sites is a P1 before the site is chosen', async () => {
  const { store, scopeOf } = desk.world;
  const first = await store.registers.get(scopeOf('lead'), 'sites', 'acme-shanghai');
  await store.registers.put(
    scopeOf('lead'),
    'sites',
    [{ ...first, id: 'acme-west', name: '成都仓库' }],
    undefined,
  );
  const chat = await aChat();
  const { ticket: no } = await chat.say('系统挂了');
  expect((await ticket(no)).level).toBe('P1');
  const { lines, choices } = await chat.say('成都这边');
  expect([lines.at(-1).text, choices.length]).toEqual([`Ticket ${no} is filed for 成都仓库.`, 1]);
  expect(await ticket(no)).toMatchObject({ site: 'acme-west', level: 'P1', sources: { site: 'stated' } });
});
