import type { Scope } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { aVendor, shanghai } from '../../contracts/entitlement/testing/tickets.ts';
import { oversightQueue } from './queue.ts';

const end = shanghai('2026-04-01T00:00:00');
let clock = end;
let store: Store;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase(), now: () => clock });
  await store.ensureIndexes();
});
afterAll(() => store.close());

/** A vendor with one ticket of the first quarter that `li-wei` has held. */
const desk = async () => {
  clock = end;
  const { scope, contract, ticket } = await aVendor(store);
  const held = ticket(1_001);
  await held.open();
  await held.say('held', { event: { data: { on: 'customer' } } });
  const key = { contract: contract.id, period: '2026-Q1' };
  const as = (id: string): Scope => ({ ...scope, actor: { id, kind: 'person', role: 'qa' } });
  const sign = (by: string) =>
    store.oversight.sign(as(by), 'acme', {
      ...key,
      ticket: 'T-1001',
      verdict: 'in-order',
      note: 'the customer had asked for it',
    });
  return { scope, key, sign };
};

test('whoever worked on a ticket does not sign for it; somebody else does, on record', async () => {
  const { scope, key, sign } = await desk();
  await expect(sign('li-wei')).rejects.toMatchObject({ code: 'oversight.involved' });
  await sign('qiu');
  const queue = await oversightQueue(store, scope, key);
  expect(queue?.tickets).toMatchObject([{ ticket: 'T-1001', review: { by: 'qiu', verdict: 'in-order' } }]);
  const { items } = await store.audit.stream(scope, `oversight/${key.contract}.2026-Q1.T-1001`, { limit: 9 });
  expect(items).toMatchObject([
    { actor: { id: 'qiu' }, action: 'oversight.signed', reason: 'the customer had asked for it' },
  ]);
});

test('the queue goes on after the report was sealed, which keeps what was signed until then', async () => {
  const { scope, key, sign } = await desk();
  const sealed = await store.quarterlyReports.seal(scope, key);
  await sign('qiu');
  expect((await store.quarterlyReports.read(scope, key))?.text).toBe(sealed?.text);
  expect(sealed?.report.oversight).toMatchObject({
    kinds: [{ kind: 'releveled', marked: 0 }, { kind: 'held', marked: 1, drawn: 1 }, {}, {}],
    tickets: [{ ticket: 'T-1001' }],
  });
  expect((await oversightQueue(store, scope, key))?.tickets).toMatchObject([{ review: { by: 'qiu' } }]);
});
