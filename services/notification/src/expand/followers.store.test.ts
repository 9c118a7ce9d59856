/** Mentions, watchers and CC: who gets which mail. */
import { randomBytes } from 'node:crypto';
import { registers } from '@perennial/domain/customers/register/schema';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { expandNotice } from '@perennial/features/desk/ticket/notices/expand';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';

const ticket = aTicket();
const record = { ...ticket.record, watchers: ['watcher', 'moved'], cc: ['boss@acme.example'] };
let store: Store;

beforeAll(async () => {
  store = openStore({ uri: freshDatabase(), masterKey: randomBytes(32) });
  await store.ensureIndexes();
  const scope = { tenant: record.tenant, actor: systemActor, requestId: 'test' };
  const person = (id: string, more = {}) =>
    registers.people.parse({ id, name: id, locale: 'en', contacts: { email: `${id}@x.example` }, ...more });
  await store.registers.put(
    scope,
    'customers',
    [
      registers.customers.parse({ id: 'acme', name: 'Acme' }),
      registers.customers.parse({
        id: 'migrating',
        name: 'Migrating',
        contacts: [{ name: 'User', email: 'user@m.example', subscribed: true }],
      }),
    ],
    undefined,
  );
  const people = [person('watcher'), person('expert'), person('moved', { customer: 'acme' })];
  await store.registers.put(scope, 'people', people, undefined);
  const hook = { id: 'acme', url: 'https://hooks.example/acme', customer: record.customer, active: true };
  await store.registers.put(scope, 'webhooks', [hook], undefined);
});
afterAll(() => store.close());

const expand = (
  event: Pick<TicketEvent, 'kind' | 'visibility' | 'data'>,
  over: Partial<typeof record> = {},
) => {
  const { tenant, customer } = { ...record, ...over };
  const notice = {
    tenant,
    customer,
    workflowId: 'ticket',
    record: { ...record, ...over },
    event: { ...ticket.event, ...event },
  };
  return expandNotice({ store, now: () => 0, intakeUrl: '', consoleUrl: '' }, notice);
};

const sentFor = async (...notice: Parameters<typeof expand>) =>
  Object.fromEntries((await expand(...notice)).map(({ address, payload }) => [address, payload.text]));

test("an internal note reaches the staff who are mentioned or watch, and none of the customer's people", async () => {
  const data = { text: 'their fault', mentions: ['expert', 'moved'] };
  const { acme: _webhook, ...mail } = await sentFor({ kind: 'note-added', visibility: 'internal', data });
  expect(mail).toEqual({
    'expert@x.example': expect.stringMatching(/mentioned you.*their fault/s),
    'watcher@x.example': expect.not.stringContaining('mentioned you'),
  });
});

test('a public update reaches the CC addresses, and names its files', async () => {
  const attachments = [{ sha256: 'a', name: 'steps.pdf', type: 'application/pdf', bytes: 1 }];
  const sent = await sentFor({
    kind: 'update-posted',
    visibility: 'public',
    data: { text: '', attachments },
  });
  expect(sent['boss@acme.example']).toContain('steps.pdf');
});

test('each of several CC addresses has a delivery of its own', async () => {
  const cc = ['boss@acme.example', 'clerk@acme.example'];
  const deliveries = await expand(
    { kind: 'update-posted', visibility: 'public', data: { text: 'Fixed' } },
    { cc },
  );
  // The store keeps one delivery for each id.
  const addressById = new Map(deliveries.map(({ id, address }) => [id, address]));
  expect([...addressById.values()]).toEqual(expect.arrayContaining(cc));
});

test("a link to another customer's ticket is sent to nobody", async () => {
  expect(await sentFor({ kind: 'linked', visibility: 'internal', data: { linked: 'T-2001' } })).toEqual({});
});

test.each([
  ['opened', {}, false],
  ['cancelled', {}, false],
  ['update-posted', {}, true],
  ['held', {}, true],
  ['opened', { impact: 'site' }, true],
  ['opened', { fingerprint: 'monitor/erp' }, true],
] as const)(
  "a migration's finding, %s with %j, is mailed to the customer: %s",
  async (kind, over, isMailed) => {
    const sent = await sentFor(
      { kind, visibility: 'public', data: { text: 'Who is 000999?', on: 'customer' } },
      {
        customer: 'migrating',
        type: 'alert',
        impact: 'module',
        fingerprint: 'migration/M-7/finding/L0',
        ...over,
      },
    );
    expect('user@m.example' in sent).toBe(isMailed);
  },
);
