import { idHash, replyToken } from '@perennial/channels/email/trace';
import { customerRow } from '@perennial/domain/customers/register/schema';
import { emailGatewayKind, maxMailBytes } from '@perennial/domain/desk/channel/kinds/email';
import { notify } from '@perennial/store/platform/notification/notify';
import { inboundContract } from '@perennial/testkit/channels/inbound-contract';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { afterAll, expect, test } from 'vitest';
import { reducerFlow } from '../../../testing/reducer-flow.ts';
import { aBody } from '../../../testing/tenant.ts';
import { openWorld } from '../../../testing/world.ts';

const master = Buffer.alloc(32, 7);
const world = await openWorld(() => ({ master }));
const { store, as, clock } = world;
const scope = world.scopeOf('lead');
world.flow.answer = reducerFlow(store, () => clock.now).answer;
afterAll(() => world.close());

const contact = (id: string, email: string) =>
  customerRow.parse({ id, name: id, contacts: [{ name: id, email }] });
await store.registers.put(
  scope,
  'customers',
  [contact('acme', 'wang.fang@acme.example'), contact('bohai', 'sun@bohai.example')],
  'test',
);

const putGateway = (id: string, enabled = true) => {
  const settings = emailGatewayKind.settings.parse({
    address: 'support@vendor.example',
    trustedServers: ['mx.vendor.example'],
  });
  return store.channels.put(
    scope,
    { id, kind: 'email-gateway', name: id, enabled, settings, credentials: {} },
    'test',
  );
};
const createKey = (over: object) =>
  as('administrator', 'POST', '/v1/keys', {
    body: { name: 'gateway', role: 'agent', expiresAt: '2026-02-01T00:00:00Z', ...over },
  });
const gatewayKey = async (channel: string) => {
  await putGateway(channel);
  return { authorization: `Bearer ${(await createKey({ channel })).json.secret}` };
};
const gateway = await gatewayKey('mx');
const vouched = { 'Authentication-Results': 'mx.vendor.example; dmarc=pass header.from=acme.example' };

const post = (raw: string | Uint8Array<ArrayBuffer>, headers = {}) =>
  as('agent', 'POST', '/v1/inbound/email', { raw, type: 'message/rfc822', headers });
const send = async (
  mail: Parameters<typeof rawMail>[0] = {},
  headers = {},
): Promise<{ outcome: string; ticket: string }> => JSON.parse((await post(rawMail(mail), headers)).text);
const recordOf = async (no: string) => (await store.tickets.get(scope, no))?.record;
const foreignTicket = (
  await as('bohai', 'POST', '/v1/tickets', {
    body: aBody({ site: 'bohai-tianjin', title: 'only for Bohai' }),
  })
).json.no;

test('clocks start when the gateway’s trusted server received the mail', async () => {
  const at = Math.floor(clock.now / 1_000) * 1_000 - 30 * 3_600_000;
  const headers = {
    ...vouched,
    Received: `from a.example by mx.vendor.example; ${new Date(at).toUTCString()}`,
  };
  const openedAt = async (subject, key) =>
    (await recordOf((await send({ subject, text: subject, headers }, key)).ticket))?.openedAt;
  expect(await openedAt('Delayed labels', gateway)).toBe(at);
  expect(await openedAt('Missing totals', {})).toBe(clock.now);
});

inboundContract('the mail gateway', () => ({
  channel: 'email',
  store,
  tenant: 'north',
  customer: 'acme',
  foreignTicket,
  submit: ({ id, text, from }) =>
    send({
      text,
      subject: text,
      headers: { 'Message-ID': `<${id}@x>` },
      ...(from === 'unknown' && { from: 'who@else.example' }),
    }),
}));

test('only the channel’s key makes the gateway’s verdict count, and only then is CC taken over', async () => {
  const headers = {
    ...vouched,
    To: 'support@vendor.example, li@acme.example',
    Cc: 'help@vendor.example, Zhou@acme.example',
  };
  const [byChannel, byAgent] = [await send({ headers }, gateway), await send({ headers })];
  expect(byChannel).toEqual({ outcome: 'opened', ticket: expect.stringMatching(/^T-/) });
  expect(await recordOf(byChannel.ticket)).toMatchObject({
    cc: ['li@acme.example', 'zhou@acme.example'],
    needsTriage: true,
  });
  expect((await recordOf(byChannel.ticket))?.unverified).toBeUndefined();
  expect(await recordOf(byAgent.ticket)).toMatchObject({ unverified: true });
  expect((await recordOf(byAgent.ticket))?.cc ?? []).toEqual([]);
});

test('a channel’s key can call nothing else, and nothing once its channel is off', async () => {
  const headers = await gatewayKey('other');
  for (const [method, path] of [
    ['GET', '/v1/tickets'],
    ['GET', '/v1/me'],
    ['POST', '/v1/tickets'],
    ['GET', '/v1/inbound'],
  ] as const)
    expect((await as(undefined, method, path, { headers })).status).toBe(403);
  await putGateway('other', false);
  expect((await post(rawMail(), headers)).status).toBe(403);
  for (const over of [
    { channel: 'none' },
    { channel: 'mx', role: 'lead' },
    { channel: 'mx', person: 'li.wei' },
  ])
    expect((await createKey(over)).json.errors).toMatchObject([{ path: '/channel' }]);
});

test('a reply finds its ticket by token or reference; a forged token, or another customer, does not', async () => {
  const { ticket } = await send({ headers: { 'Message-ID': '<first@acme.example>' } });
  const token = replyToken(master, 'north', ticket);
  const text = `还是不行\n\n> 主题：[${ticket}] 拣货单为空\n> 打印出来是空白的。`;
  for (const headers of [
    { To: `support+${token}@vendor.example` },
    { 'In-Reply-To': `<${idHash('any')}.${token}@vendor.example>` },
    { References: '<first@acme.example> <unknown@x>' },
    { References: `<${idHash(`north/${ticket}`)}@vendor.example>` },
  ])
    expect(await send({ subject: 'another subject', text, headers })).toEqual({
      outcome: 'appended',
      ticket,
    });
  expect(world.given.at(-1)?.envelope.body).toMatchObject({ text: '还是不行' });
  const forged = await send({ headers: { To: `support+${ticket}.${'0'.repeat(20)}@vendor.example` } });
  const foreign = await send({
    from: 'sun@bohai.example',
    headers: { To: `support+${token}@vendor.example` },
  });
  expect(forged.ticket).not.toBe(ticket);
  expect(foreign).toEqual({ outcome: 'triage' });
  expect(
    await send({ from: 'who@else.example', headers: { To: `support+${token}@vendor.example` } }),
  ).toEqual({ outcome: 'triage' });
});

test('files are kept with the original; a program is named but not stored', async () => {
  const { ticket } = await send({
    files: { '日志.txt': Buffer.from('log'), 'setup.exe': Buffer.from(`MZ${'\0'.repeat(99)}`) },
  });
  const record = await recordOf(ticket);
  expect(record?.description).toContain('setup.exe');
  expect(await store.inbound.get(scope, record?.inbound ?? '')).toMatchObject({
    attachments: [{ name: '日志.txt' }],
    original: { name: 'original.eml' },
  });
});

test.each(['header', 'token', 'id of an earlier release', 'recipient'])(
  'a bounce is traced by its %s',
  async (by) => {
    const { ticket } = await send();
    const to = [{ id: 'requester', locale: 'en', contacts: { email: 'wang.fang@acme.example' } }] as const;
    const queued = notify({
      id: `ticket/north/${ticket}/1`,
      tenant: 'north',
      event: 'opened',
      about: ticket,
      now: clock.now,
      to,
      text: () => ({ subject: '', text: '' }),
    });
    const id = queued[0]?.id ?? '';
    await store.deliveries.queue(queued);
    await store.deliveries.sent(id, clock.now);
    const returned =
      {
        'header': `X-Perennial-Delivery: ${encodeURIComponent(id)}`,
        'token': `Message-ID: <${idHash(id)}.${replyToken(master, 'north', ticket)}@vendor.example>`,
        'id of an earlier release': `Message-ID: <${idHash(id)}@vendor.example>\nSubject: =?UTF-8?B?${Buffer.from(`[${ticket}] 单`).toString('base64')}?=`,
      }[by] ?? `主题：[${ticket}] 单`;
    const text = `wang.fang@acme.example: 550 no such user\n\n${returned}`;
    expect(await send({ from: 'mailer-daemon@acme.example', subject: 'Undelivered Mail', text })).toEqual({
      outcome: 'bounce',
      ticket,
    });
    expect((await store.deliveries.list(scope, { ticket, limit: 9 })).items).toMatchObject([
      { state: 'parked', lastError: expect.stringContaining('550') },
    ]);
  },
);

test('auto-replies and status requests change no ticket, and noise waits for a person', async () => {
  expect(await send({ headers: { 'Auto-Submitted': 'auto-replied' } })).toEqual({ outcome: 'ignored' });
  expect(await send({ subject: '查询进度', text: '' })).toEqual({ outcome: 'ignored' });
  expect((await post(Uint8Array.of(0, 255, 1))).json).toEqual({ outcome: 'triage' });
});

test('an empty, mislabelled or oversize body is refused', async () => {
  expect((await post('')).json.code).toBe('request.invalid');
  expect((await as('agent', 'POST', '/v1/inbound/email', { body: {} })).status).toBe(415);
  const oversize = await post(new Uint8Array(maxMailBytes + 1));
  expect([oversize.status, oversize.json.detail]).toEqual([413, expect.stringContaining('35 MB')]);
});
