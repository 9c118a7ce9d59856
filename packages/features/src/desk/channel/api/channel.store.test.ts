/** Setting up and testing channels, against local providers. */
import { emailChannel } from '@perennial/channels/email';
import { smtpFarSide } from '@perennial/testkit/channels/smtp-far-side';
import { afterAll, afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { openProviderWorld, type ProviderWorld, vendor } from '../../../testing/provider-world.ts';

/** Only the channel tests of `waiting` wait for their message to arrive. */
const [usual, waiting] = await Promise.all([openProviderWorld(), openProviderWorld(60_000)]);
let w: ProviderWorld = usual;
afterEach(async () => {
  await w.store.channels.remove(vendor, 'one', 'test');
  w = usual;
});
afterAll(() => Promise.all([usual.close(), waiting.close()]));

const put = (body: object) =>
  w.as('administrator', 'PUT', '/v1/channels/one', {
    body: { ...body, id: undefined, name: 'One', reason: 'test' },
  });
const tested = async (headers = {}) =>
  (await w.as('administrator', 'POST', '/v1/channels/one/test', { headers })).json;
const keyFor = async (owner: object) => {
  const key = { name: 'key', role: 'agent', expiresAt: w.clock.now + 60_000, ...owner } as const;
  return { authorization: `Bearer ${(await w.store.keys.create(vendor, key)).secret}` };
};
const address = 'support@vendor.example';
const gateway = { kind: 'email-gateway', settings: { address } };
const queuedMail = () =>
  vi.waitUntil(async () => (await w.store.deliveries.lease(w.clock.now, 60_000, 1))[0], { timeout: 30_000 });

test('a mail channel passes once its test mail is back, which opens no ticket; a refused mail fails it', async () => {
  w = waiting;
  await put(gateway);
  const smtp = await smtpFarSide();
  const email = emailChannel({ smtpUrl: `smtp://127.0.0.1:${smtp.port}`, from: 'desk@host.example' });
  onTestFinished(() => {
    email.close();
    return smtp.close();
  });
  const passing = tested();
  const { id, address: to, payload } = await queuedMail();
  await email.deliver({ key: id, tenant: 'north', thread: id, to, ...payload });
  const [mail] = await smtp.taken();
  expect(mail?.recipients).toEqual([address]);
  const received = await w.as('agent', 'POST', '/v1/inbound/email', {
    raw: String(mail?.raw),
    type: 'message/rfc822',
    headers: await keyFor({ channel: 'one' }),
  });
  expect(received.json).toEqual({ outcome: 'ignored' });
  expect(await passing).toEqual({ result: 'passed' });

  const failing = tested();
  await w.store.deliveries.failed((await queuedMail()).id, {
    error: '550 No',
    at: 0,
    retryAt: 0,
    park: true,
    attempted: true,
  });
  expect(await failing).toEqual({ result: 'failed', error: expect.stringContaining('550 No') });
});

test('a test mail that is not sent is inconclusive, and leaves the health alone', async () => {
  await put(gateway);
  expect(await tested({ 'accept-language': 'zh-CN' })).toEqual({
    result: 'inconclusive',
    error: expect.stringContaining('尚未发出'),
  });
  expect((await w.store.channels.list(vendor))[0]?.health).toEqual({});
});

test.each([
  [1, { result: 'inconclusive', error: expect.stringContaining('BizId') }],
  [2, { result: 'failed', error: expect.stringContaining('PORT_NOT_REGISTERED') }],
  [3, { result: 'passed' }],
] as const)('the SMS test follows the carrier’s receipt %d', async (receipt, expected) => {
  const { sms } = w.aliyun.channels;
  // Still the day before in UTC.
  w.clock.now = Date.parse('2026-01-06T01:00:00+08:00');
  w.aliyun.account.receipt = receipt;
  await put({ ...sms, settings: { ...sms.settings, testPhone: `1380000000${receipt}` } });
  expect(await tested()).toEqual(expected);
});

test('the WeCom app’s test writes to the tester', async () => {
  await put(w.wecom.channels.app);
  await w.addPerson('eve', { contacts: { wecom: 'eve' } }, 'administrator');
  expect(await tested(await keyFor({ role: 'administrator', person: 'eve' }))).toEqual({ result: 'passed' });
  expect(w.wecom.messages).toMatchObject([{ to: 'eve' }]);
});

test('only the configured domain verification file is served', async () => {
  const { app } = w.wecom.channels;
  const putApp = (settings: object) => put({ ...app, settings: { ...app.settings, ...settings } });
  const get = (name: string) => w.as(undefined, 'GET', `/hooks/wecom-domain/${name}`);
  const domainFile = 'WW_verify_abc.txt';
  expect((await putApp({ domainFile: 'index.html' })).json.errors).toMatchObject([
    { path: '/settings/domainFile' },
  ]);
  await putApp({ domainFile });
  expect((await get(domainFile)).text).toBe('abc');
  expect((await get('WW_verify_other.txt')).status).toBe(404);
  await putApp({ domainFile, domainFileContent: 'xyz' });
  expect((await get(domainFile)).text).toBe('xyz');
});

test('a mailbox’s password does not follow it to another provider', async () => {
  const saved = async (provider: string, credentials = {}) => {
    await put({ kind: 'imap', enabled: false, settings: { address, provider }, credentials });
    return (await w.store.channels.open({ tenant: 'north', id: 'one' }))?.credentials;
  };
  await saved('netease', { password: 'p' });
  expect(await saved('netease')).toEqual({ password: 'p' });
  expect(await saved('tencent')).toEqual({});
});
