import { aSite } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { openWorld } from '@perennial/features/testing/world';
import { afterAll, expect, test } from 'vitest';
import { fixMail } from './fix-mail.ts';
import { siteRecords } from './record.ts';

const world = await openWorld();
afterAll(() => world.close());
const lead = world.scopeOf('lead');
const { registers, releases, deliveries } = world.store;
const shanghai = await registers.get(lead, 'sites', 'acme-shanghai');
await registers.put(
  lead,
  'sites',
  [
    { ...shanghai, id: 'a' },
    { ...shanghai, id: 'b' },
    { ...shanghai, id: 'test', staging: true },
  ],
  undefined,
);
const ann = {
  id: 'ann',
  name: 'Ann',
  customer: 'acme',
  roles: ['customer'],
  groups: [],
  locale: 'en',
  timeZone: 'UTC',
  contacts: { email: 'Ann@acme.example' },
};
await registers.put(lead, 'people', [ann], undefined);

/** Release 1.1.0 fixes T-1. The returned function ends an upgrade from 1.0.0 to 1.2.0, and lists the new mails. */
const fixing = async (product: string, ...given: object[]) => {
  const tickets = given.map((one, i) => ({
    no: `T-${i + 1}`,
    number: i + 1,
    title: 'Lots',
    customer: 'acme',
    site: 'a',
    requester: { email: 'ann@acme.example' },
    ...one,
  }));
  await releases.put(
    lead,
    { product, version: '1.1.0', state: 'released', dependsOn: [], fixes: ['T-1'] },
    undefined,
  );
  const store = {
    ...world.store,
    tickets: { get: async (_, no) => ({ record: tickets.find((one) => one.no === no) }) },
    upgrades: { get: async () => ({ release: { product } }) },
  };
  return async (site: string, outcome: string, over = {}) => {
    const record = {
      tenant: 'north',
      customer: 'acme',
      upgrade: 'U-1',
      wave: 1,
      from: '1.0.0',
      to: '1.2.0',
      site,
      outcome,
      ...over,
    };
    const mails = await fixMail(store, record, [{ kind: outcome }], world.clock.now);
    expect(await deliveries.queue(mails)).toBe(mails.length);
    return mails.map(({ payload }) => payload.subject).join('\n');
  };
};

test('notifies once when the ticket’s own site gets the fix, loses it, and gets it again', async () => {
  const end = await fixing('own', {});
  for (const other of [
    ['b', 'done'],
    ['test', 'done'],
    ['a', 'done', { wave: 0 }],
    ['a', 'rolled-back'],
    ['a', 'failed'],
    ['a', 'done', { to: '1.0.5' }],
    ['a', 'done', { from: '1.1.0' }],
  ])
    expect(await end(...other)).toBe('');
  for (const outcome of ['done', 'rolled-back', 'done']) {
    expect(await end('a', outcome)).toContain(outcome === 'done' ? 'is installed' : 'was rolled back');
    expect(await end('a', outcome)).toBe('');
  }
});

test.each([
  ['unknown', { sources: { site: 'unknown' } }],
  ['staging', { site: 'test' }],
])('a ticket whose site is %s follows the first production site', async (product, ticket) => {
  const end = await fixing(product, ticket);
  expect(await end('test', 'done')).toBe('');
  expect(await end('b', 'done')).toContain('is installed');
  expect([await end('a', 'done'), await end('a', 'rolled-back')]).toEqual(['', '']);
  expect(await end('b', 'rolled-back')).toContain('was rolled back');
});

test('each requester of merged tickets gets one mail in their language', async () => {
  const merged = { into: 'T-2' };
  const end = await fixing(
    'merged',
    { merged },
    { mergedFrom: ['T-1', 'T-3', 'T-4'] },
    { merged, requester: { email: 'li@acme.example' } },
    { merged, customer: 'bohai', site: 'bohai-tianjin', requester: { email: 'bo@bohai.example' } },
  );
  expect(await end('a', 'done')).toMatch(/^\[T-2\] The fix is installed.*\n\[T-3\] 修复已在.*$/);
});

test.each([
  ['blocked', [['author', expect.stringMatching(/Action is required.*no client/s)]]],
  ['rollback-called', []],
  ['rolled-back', []],
])('who is mailed when a rehearsal is %s', async (kind, expected) => {
  const author = {
    ...ann,
    id: 'author',
    customer: undefined,
    roles: ['lead'],
    contacts: { email: 'author@north.example' },
  };
  await registers.put(lead, 'people', [author], undefined);
  const sent = [];
  const store = {
    ...world.store,
    upgrades: { get: async () => ({ author }), plan: async () => undefined },
    siteUpgrades: { flush: async (written) => sent.push(...written.deliveries) },
  };
  await siteRecords({ store, now: Date.now, origin: () => ({}) }).projectSite({
    record: aSite({ tenant: 'north', customer: 'acme', site: 'test', wave: 0 }),
    events: [{ seq: 2, kind, at: 0, reason: 'no client', data: { step: 'pre-flight' } }],
  });
  expect(sent.map(({ recipient, payload }) => [recipient, payload.text])).toEqual(expected);
});
