import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Delivery, DeliveryFilter } from './port.ts';

const now = Date.parse('2026-06-01T00:00:00Z');
const day = 86_400_000;
let store: Store;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase(), now: () => now });
  await store.ensureIndexes();
});
afterAll(() => store.close());

const drawn = fc.record({
  /** Several are written at the same instant: one event is told to many. */
  createdAt: fc.constantFrom(...[0, 1, 3, 20, 400, 2_000].map((days) => now - days * day)),
  ticket: fc.constantFrom('T-1001', 'T-1002'),
  state: fc.constantFrom('queued' as const, 'sent' as const, 'parked' as const),
  /** A person may have the name of a webhook. */
  channel: fc.constantFrom('webhook' as const, 'email' as const),
  recipient: fc.constantFrom('erp', 'chat'),
});
const filter = fc.record(
  {
    state: fc.constantFrom('queued' as const, 'sent' as const, 'parked' as const),
    ticket: fc.constantFrom('T-1001', 'T-1002'),
    webhook: fc.constantFrom('erp', 'chat', 'none'),
  },
  { requiredKeys: [] },
);

const isListed = (one: Delivery, { state, ticket, webhook }: Omit<DeliveryFilter, 'limit'>): boolean =>
  (state === undefined || one.state === state) &&
  (ticket === undefined || one.ticket === ticket) &&
  (webhook === undefined || (one.channel === 'webhook' && one.recipient === webhook));

const newestFirst = (a: Delivery, b: Delivery): number => b.createdAt - a.createdAt || (a.id < b.id ? 1 : -1);

test('the pages of the log hold everything that fits once, newest first', async () => {
  await fc.assert(
    fc.property(
      fc.array(drawn, { maxLength: 25 }),
      filter,
      fc.integer({ min: 1, max: 6 }),
      async (all, of, limit) => {
        const tenant = freshName('tenant');
        const scope: Scope = { tenant, actor: systemActor, requestId: 'test' };
        const deliveries = all.map(
          (one, i): Delivery => ({
            ...one,
            id: `ticket/${tenant}/${one.ticket}/${i}/${one.recipient}/${one.channel}`,
            tenant,
            customer: 'acme',
            seq: i,
            event: 'opened',
            audience: 'person',
            address: one.recipient,
            locale: 'en',
            payload: { subject: '', text: '' },
            attempts: 0,
            nextAttemptAt: now,
          }),
        );
        await store.notices.expand(`ticket/${tenant}`, deliveries);
        const listed: string[] = [];
        for (let cursor: string | undefined; ;) {
          const page = { ...of, limit, ...(cursor === undefined ? {} : { cursor }) };
          const { items, nextCursor } = await store.deliveries.list(scope, page);
          listed.push(...items.map(({ id }) => id));
          if (nextCursor === undefined) break;
          expect(items).toHaveLength(limit);
          cursor = nextCursor;
        }
        const expected = deliveries.filter((one) => isListed(one, of)).toSorted(newestFirst);
        expect(listed).toEqual(expected.map(({ id }) => id));
      },
    ),
    { numRuns: 40 },
  );
});
