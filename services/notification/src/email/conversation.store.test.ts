import { randomBytes } from 'node:crypto';
import { emailChannel } from '@perennial/channels/email';
import { outageToken, replyToken } from '@perennial/channels/email/trace';
import { expandNotice } from '@perennial/features/desk/ticket/notices/expand';
import { openStore } from '@perennial/features/open-store';
import { smtpFarSide } from '@perennial/testkit/channels/smtp-far-side';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { composeMail } from './compose.ts';

const master = randomBytes(32);
const store = openStore({ uri: freshDatabase(), masterKey: master });
await store.ensureIndexes();
afterAll(() => store.close());

const ticket = aTicket();
const { tenant, no } = ticket.record;
const requester = { name: 'Wang', email: 'wang@acme.example' };
const openedBy = async (mail) => {
  const from = { address: requester.email, verified: true };
  const draft = { channel: 'email', receivedAt: 1, from, text: 'x', attachments: [], ...mail };
  const [{ id }] = await store.inbound.accept(tenant, [draft]);
  return { ...ticket.record, level: 'P3', requester, cc: ['li@acme.example'], inbound: id };
};
const record = await openedBy({ externalId: 'first@acme.example' });
await store.tickets.recoverOpening(record, 'ticket');
const compose = composeMail({ store, master, replyTo: 'desk@host.example', origins: [] });
const message = (event, audience, to) => ({
  key: 'k',
  tenant,
  about: no,
  thread: no,
  locale: 'en',
  subject: 's',
  text: 't',
  to,
  notice: { event, audience },
});

test('a mail to the requester answers their mail and names the CC, who gets no second copy', async () => {
  const far = await smtpFarSide();
  const channel = emailChannel({
    smtpUrl: `smtp://127.0.0.1:${far.port}`,
    from: 'desk@host.example',
    compose,
  });
  onTestFinished(async () => {
    channel.close();
    await far.close();
  });
  await channel.deliver(message('opened', 'requester', requester.email));
  const [mail] = await far.taken();
  expect(mail.recipients).toEqual([requester.email]);
  expect(Object.fromEntries(mail.headers.map(({ name, value }) => [name, value]))).toMatchObject({
    'cc': 'li@acme.example',
    'in-reply-to': '<first@acme.example>',
    'references': expect.stringContaining('<first@acme.example>'),
  });
});

test.each([
  ['message-received', 'public', 'sent to the customer'],
  ['note-added', 'internal', 'internal note'],
  ['clock-warning', 'internal', 'internal note'],
])('a mail to staff about %s has their %s token, and no customer in Cc', async (event, visibility, hint) => {
  const address = 'li@acme.example';
  const { token, text, cc } = await compose({
    ...message(event, 'watchers', address),
    ...(visibility === 'public' && { takesPublicReply: true }),
  });
  expect([token, cc]).toEqual([replyToken(master, tenant, no, { address, visibility }), undefined]);
  expect(text).toContain(hint);
});

test('only the requester of a lower level gets the outage link, and a program gets no acknowledgement', async () => {
  const linked = async (opened) => {
    const deliveries = await expandNotice(
      { store, master, now: () => 0, intakeUrl: '', consoleUrl: '' },
      { tenant, customer: opened.customer, workflowId: 'ticket', record: opened, event: ticket.event },
    );
    return deliveries.map(({ audience, payload }) => [
      audience,
      payload.text.includes(outageToken(master, tenant, no)),
    ]);
  };
  expect(Object.fromEntries(await linked(record))).toEqual({ requester: true, cc: false });
  expect(Object.fromEntries(await linked({ ...record, level: 'P1' }))).toEqual({
    requester: false,
    cc: false,
  });
  expect(await linked(await openedBy({ externalId: 'robot@acme.example', automatic: 'generated' }))).toEqual(
    [],
  );
});
