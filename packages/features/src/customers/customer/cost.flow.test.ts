/** A page about one customer must not read other customers' rows. MongoDB's profiler counts what each request examines. */
import { mongo } from 'mongoose';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { february, openFebruary } from '../../testing/february.ts';
import { aBody } from '../../testing/tenant.ts';

const paths = [
  ...['', '/account', '/ledger', '/loss', '/payments', '/people', '/readiness'].map(
    (part) => `customers/acme${part}`,
  ),
  ...[
    '',
    '/account-items',
    '/amendments',
    '/concessions',
    '/entitlements',
    '/opening',
    '/outside-work',
    '/papers',
    '/payments',
    '/recalculations',
    '/renewal',
    '/report-recipients',
    '/statement',
    '/versions',
  ].map((part) => `contracts/feb${part}`),
  'credits?contract=feb',
  'inbox?view=open&customer=acme',
  'held-customers',
];

let t: Awaited<ReturnType<typeof openFebruary>>;
let client: mongo.MongoClient;
beforeAll(async () => {
  t = await openFebruary();
  client = new mongo.MongoClient(t.world.uri);
  // By default, the profiler drops an entry that has waited a millisecond for its lock.
  await client.db('admin').command({ setParameter: 1, internalQueryGlobalProfilingLockDeadlineMs: 10_000 });
});
afterAll(async () => {
  await client.close();
  await t.close();
});

const addRecords = async (contract: string): Promise<void> => {
  const entry = { amount: 100, reference: contract };
  await t.post(`contracts/${contract}/payments`, { ...entry, paidOn: '2026-03-01' });
  await t.post(`contracts/${contract}/account-items`, { ...entry, kind: 'invoice', date: '2026-03-01' });
  await t.post('surveys', { contract });
};

const signUp = async (id: string): Promise<void> => {
  const { store, scope } = t;
  const copy = async (register: 'customers' | 'sites' | 'people', fields: object): Promise<void> => {
    const { items } = await store.registers.list(scope, register, { limit: 1, where: { customer: 'acme' } });
    await store.registers.put(
      scope,
      register,
      items.map((row) => ({ ...row, id, ...fields })),
      'new',
    );
  };
  await copy('customers', { name: id });
  await copy('sites', { customer: id });
  await copy('people', { customer: id, roles: ['customer-owner'], contacts: { email: `${id}@example.com` } });
  await t.post('contracts', { ...february, id, customer: id });
  await t.post('tickets', aBody({ site: id }));
  await addRecords(id);
};

type Entry = { ns: string; docsExamined?: number; keysExamined?: number };

/** The documents and index keys examined, by request and collection. */
const measure = async (): Promise<Map<string, number>> => {
  const db = client.db();
  const costs = new Map<string, number>();
  for (const path of paths) {
    await db.createCollection('system.profile', { capped: true, size: 2 ** 24 });
    await db.command({ profile: 2 });
    await t.get(path, 'lei');
    await db.command({ profile: 0 });
    for (const entry of await db.collection<Entry>('system.profile').find().toArray()) {
      const { ns, docsExamined = 0, keysExamined = 0 } = entry;
      const key = `${path} ${ns.split('.')[1]}`;
      costs.set(key, (costs.get(key) ?? 0) + docsExamined + keysExamined);
    }
    await db.dropCollection('system.profile');
  }
  return costs;
};

test('a customer’s pages cost the same among 5 and 25 other customers', async () => {
  await addRecords('feb');
  await t.post('tickets', aBody());
  for (let i = 0; i < 5; i += 1) await signUp(`other-${i}`);
  const few = await measure();
  for (let i = 5; i < 25; i += 1) await signUp(`other-${i}`);
  // Counts vary a little between runs, but a read of each new customer would add at least 20.
  const grown = [...(await measure())].filter(([key, cost]) => cost - (few.get(key) ?? 0) >= 20);
  expect(grown).toEqual([]);
}, 120_000);
