import { randomUUID } from 'node:crypto';
import { RateLimited } from '@perennial/channels/port';
import { providerChannels } from '@perennial/channels/providers';
import { fakeRobots } from '@perennial/testkit/channels/fake-robots';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { openWorld } from '../../../testing/world.ts';

const now = () => world.clock.now;
const robots = await fakeRobots(now);
const world = await openWorld(() => ({ webhookAllow: [robots.host] }));
afterAll(() => Promise.all([world.close(), robots.close()]));

describe.each([
  ['dingtalk-robot', 20, 600_000],
  ['feishu-robot', 5, 10_000],
])('%s', (kind, burst, retryAfterMs) => {
  const posted = robots.posted[kind];
  const setUp = async (over = {}) => {
    const credentials = { ...robots.credentials[kind], ...over };
    const body = { kind, name: kind, settings: { apiUrl: robots.url }, credentials, reason: 'test' };
    expect((await world.as('administrator', 'PUT', `/v1/channels/${kind}`, { body })).status).toBeLessThan(
      300,
    );
  };
  const check = async () => (await world.as('administrator', 'POST', `/v1/channels/${kind}/test`)).text;
  const send = (text = 'text', allow = [robots.host]) =>
    providerChannels(world.store, allow, now)[kind].deliver({
      key: randomUUID(),
      tenant: 'north',
      to: kind,
      subject: 'P1',
      text,
    });
  beforeEach(async () => {
    world.clock.now += 660_000;
    posted.length = 0;
    await setUp();
  });

  test('Test posts a signed message, and names a wrong secret or URL', async () => {
    await check();
    expect(posted).toMatchObject([{ text: expect.stringContaining('配置成功') }]);
    await setUp({ secret: 'wrong' });
    expect(await check()).toContain('signing secret');
    await setUp({ key: 'wrong' });
    expect(await check()).toContain('webhook URL is wrong');
  });

  test('a user’s text mentions nobody, and a long one keeps its link', async () => {
    await send(`<at user_id="all">所有人</at> ${'长'.repeat(20_000)}\nhttps://desk.example/tickets/T-1`);
    expect(posted).toMatchObject([{ mentionsAll: false, text: expect.stringMatching(/所有人.*T-1$/s) }]);
  });

  test('a burst waits before the provider would refuse it', async () => {
    for (let i = 0; i < burst; i++) await send();
    await expect(send()).rejects.toBeInstanceOf(RateLimited);
    world.clock.now += 66_000;
    await send();
    expect(posted).toHaveLength(burst + 1);
  });

  test('a limit that another program used up is retried after its pause', async () => {
    posted.push(...Array(burst).fill({ at: now() }));
    await expect(send()).rejects.toMatchObject({ retryable: true, retryAfterMs });
  });

  test('a failed request does not reveal the token', async () => {
    await expect(send('text', [])).rejects.toMatchObject({
      message: expect.not.stringContaining('test-robot-token'),
    });
  });
});

test.each([
  ['feishu-robot', 400, { code: 9499, msg: 'too many request' }, true],
  ['feishu-robot', 400, { code: 9499, msg: 'Bad Request' }, false],
  ['feishu-robot', 200, { code: 19007, msg: 'Bot Not Enabled' }, false],
  ['dingtalk-robot', 200, { errcode: 90030, errmsg: 'quota' }, false],
])('%s answers %i %j: its health shows that', async (kind, status, answer, retryable) => {
  world.clock.now += 660_000;
  robots.nextResponses.push(Response.json(answer, { status }));
  const id = `refusing-${randomUUID()}`;
  const body = { kind, name: id, settings: { apiUrl: robots.url }, credentials: robots.credentials[kind] };
  await world.as('administrator', 'PUT', `/v1/channels/${id}`, { body });
  const notice = { key: id, tenant: 'north', to: id, subject: 'P1', text: 'text' };
  await expect(providerChannels(world.store, [robots.host], now)[kind].deliver(notice)).rejects.toMatchObject(
    { retryable },
  );
  const { health } = (await world.store.channels.enabled(kind, 'north')).find((one) => one.id === id);
  expect(health.error).toContain(answer.code ?? answer.errcode);
});
