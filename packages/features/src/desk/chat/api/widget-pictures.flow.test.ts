import { SignJWT } from 'jose';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Desk, openDesk } from '../../ticket/api/testing/desk.ts';

let desk: Desk;
const keyOf = (customer: string): string => customer.padEnd(32, '-');
const gif = (content: string): string => `GIF89a${content}`;

beforeAll(async () => {
  desk = await openDesk();
  for (const customer of ['acme', 'bohai'])
    await desk.world.store.channels.put(desk.world.scopeOf('administrator'), {
      id: customer,
      kind: 'widget',
      name: customer,
      enabled: true,
      credentials: { signingKey: keyOf(customer) },
      settings: { customer, origins: [`https://erp.${customer}.example/`] },
    });
});
afterAll(() => desk.world.close());

const post = (customer: string, path: string, bearer: string, call = {}) =>
  desk.world.as(undefined, 'POST', `/hooks/widget/north/${customer}/${path}`, {
    headers: { 'authorization': `Bearer ${bearer}`, 'accept-language': 'en' },
    ...call,
  });

const aChat = async (sub: string, customer = 'acme') => {
  const token = await new SignJWT({ sub, name: 'Chen', module: 'quality' })
    .setProtectedHeader({ alg: 'HS256' })
    .setExpirationTime(desk.world.clock.now / 1_000 + 60)
    .sign(Buffer.from(keyOf(customer)));
  const { session } = (await post(customer, 'session', token)).json;
  return {
    upload: (raw: string) => post(customer, 'widget-pictures', session, { raw, type: 'image/png' }),
    send: (body: object) => post(customer, 'messages', session, { body }),
  };
};

test('a screenshot reaches the ticket, and only that ticket’s readers get it', async () => {
  const chat = await aChat('reporter');
  // Larger than the 1 MB that other requests may have.
  const picture = gif('x'.repeat(2_000_000));
  const { sha256 } = (await chat.upload(picture)).json;
  const attachments = [{ sha256, name: '报错.gif' }];
  expect((await chat.send({ attachments })).json.lines.slice(-2)).toMatchObject([
    { text: '[Files: 报错.gif]' },
    { text: 'I have your file. What is the problem?' },
  ]);
  await chat.send({ text: 'The sample size is wrong' });
  const { ticket } = (await chat.send({ choice: 'impact:user' })).json;
  const path = `/tickets/${ticket}/attachments/${sha256}`;
  for (const reader of [desk.li, desk.acme]) expect((await reader.get(path)).text).toBe(picture);
  expect((await desk.bohai.get(path)).status).toBe(404);
  expect((await desk.acme.get(`/attachments/${sha256}`)).status).toBe(404);
  expect((await (await aChat('other', 'bohai')).send({ attachments })).status).toBe(422);
  expect((await chat.send({ attachments, choice: 'open' })).status).toBe(422);
});

test('the vendor’s own file cannot be attached by its hash', async () => {
  const attachments = [{ sha256: await desk.li.upload(gif('internal'), 'a.gif'), name: 'a.gif' }];
  expect((await (await aChat('guesser')).send({ attachments })).status).toBe(422);
  expect((await desk.acme.post('/chat/messages', { attachments })).status).toBe(422);
});

test('an upload needs a session, and a picture of at most 10 MB', async () => {
  const chat = await aChat('careless');
  expect((await post('acme', 'widget-pictures', '', { raw: gif('a') })).status).toBe(401);
  for (const content of ['', 'a log', '<svg xmlns="http://www.w3.org/2000/svg"/>'])
    expect((await chat.upload(content)).status).toBe(415);
  expect((await chat.upload(gif('x'.repeat(10 * 1024 * 1024)))).json.detail).toMatch(/at most 10 MB/);
});

test('uploads are limited for each user and each customer, and text still gets through', async () => {
  const statuses: number[] = [];
  for (let user = 0; user < 7; user += 1) {
    const chat = await aChat(`busy-${user}`, 'bohai');
    for (let i = 0; i < 31; i += 1) statuses.push((await chat.upload(gif('same'))).status);
    expect((await chat.send({ text: 'hello' })).status).toBe(200);
  }
  expect(statuses.slice(29, 32)).toEqual([201, 429, 201]);
  expect(statuses.filter((status) => status === 201)).toHaveLength(200);
  expect((await (await aChat('calm')).upload(gif('same'))).status).toBe(201);
});
