import { randomBytes } from 'node:crypto';
import { emailChannel } from '@perennial/channels/email';
import { replyToken } from '@perennial/channels/email/trace';
import type { Message } from '@perennial/channels/port';
import { emailGatewayKind } from '@perennial/domain/desk/channel/kinds/email';
import { systemActor } from '@perennial/domain/scope/rules';
import { storeFile } from '@perennial/features/desk/inbound/actions/store-file';
import { openStore } from '@perennial/features/open-store';
import { smtpFarSide } from '@perennial/testkit/channels/smtp-far-side';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { composeMail, maxFileBytes } from './compose.ts';

const master = randomBytes(32);
const store = openStore({ uri: freshDatabase(), masterKey: master });
await store.ensureIndexes();
afterAll(() => store.close());

const vendors = {
  ...store.identity.vendors,
  get: async (id: string) => ({ id, name: 'Huaxin <ERP>', createdAt: 0 }),
};
const compose = composeMail({
  store: { ...store, identity: { ...store.identity, vendors } },
  master,
  replyTo: 'desk+{token}@host.example',
  origins: ['https://console.example'],
});
const message = (over: Partial<Message> = {}): Message => ({
  key: 'k',
  tenant: 'v',
  about: 'T-1001',
  thread: 'v/T-1001',
  locale: 'en',
  to: 'wang@acme.example',
  subject: '[T-1001] Labels',
  text: 'Done.',
  ...over,
});

test('a mail carries the vendor’s name, the reply token and the headers that stop robots', async () => {
  const far = await smtpFarSide();
  const channel = emailChannel({
    smtpUrl: `smtp://127.0.0.1:${far.port}`,
    from: 'Perennial <desk@host.example>',
    compose,
  });
  onTestFinished(async () => {
    channel.close();
    await far.close();
  });
  await channel.deliver(message());
  const token = replyToken(master, 'v', 'T-1001');
  const [mail] = await far.taken();
  expect(Object.fromEntries(mail?.headers.map(({ name, value }) => [name, value]) ?? [])).toMatchObject({
    'from': '"Huaxin <ERP>" <desk@host.example>',
    'reply-to': expect.stringContaining(`<desk+${token}@host.example>`),
    'message-id': expect.stringContaining(`.${token}@host.example>`),
    'x-loop': 'desk@host.example',
    'x-auto-response-suppress': expect.stringContaining('OOF'),
    'content-type': expect.stringContaining('multipart/alternative'),
  });
});

test.each([
  [true, 'T-1001', `help+${replyToken(master, 'w', 'T-1001')}@w.example`],
  [true, 'A-7', 'help@w.example'],
  [false, 'T-1001', 'help@w.example'],
])(
  'replies go to the vendor’s own mailbox (plus addressing %s, about %s)',
  async (plusAddressing, about, replyTo) => {
    const settings = emailGatewayKind.settings.parse({ address: 'help@w.example', plusAddressing });
    const scope = { tenant: 'w', actor: systemActor, requestId: 'test' };
    await store.channels.put(
      scope,
      { id: 'mx', kind: 'email-gateway', name: 'MX', enabled: true, settings, credentials: {} },
      'test',
    );
    expect((await compose(message({ tenant: 'w', about }))).replyTo).toBe(replyTo);
  },
);

test('the HTML part shows text as text, and links only our own pages', async () => {
  const { html } = await compose(
    message({ text: '<img src=x> https://evil.example/a\n\nhttps://console.example/tickets/T-1001\n' }),
  );
  expect(html).toContain('Huaxin &#60;ERP&#62;');
  expect(html).not.toContain('<img');
  expect(html?.match(/href="[^"]*"/g)).toEqual(['href="https://console.example/tickets/T-1001"']);
});

test('files that do not fit are named instead', async () => {
  const sizes = { 'a.bin': maxFileBytes - 10, 'b.bin': 11, 'c.bin': 10 };
  const stored = await Promise.all(
    Object.entries(sizes).map(([name, size]) => storeFile(store, 'v', { name, bytes: Buffer.alloc(size) })),
  );
  const { files, text } = await compose(message({ attachments: stored.flatMap((one) => one ?? []) }));
  expect(files?.map(({ name }) => name)).toEqual(['a.bin', 'c.bin']);
  expect(text).toContain('Too large for email: b.bin');
});
