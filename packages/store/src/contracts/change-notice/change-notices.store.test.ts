import { aNotice } from '@perennial/domain/contracts/change-notice/testing/a-notice';
import { aContract } from '@perennial/domain/contracts/contract/testing/files';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { giveNotice } from './give.ts';

const staff: Scope = { tenant: 'north', actor: systemActor, requestId: 'test' };
const hour = 3_600_000;
const now = Date.parse('2026-01-09T10:00:00+08:00');
let store: Store;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase(), now: () => now });
  await store.ensureIndexes();
});
afterAll(() => store.close());

test('each customer is told by its own contract, and the change waits for the last of them', async () => {
  const changeNotice = { feature: '36h' };
  const { version: _, ...terms } = aContract({ changeNotice });
  await store.contracts.put(staff, terms, { reason: 'as agreed' });
  const { title, impact, content, subject } = aNotice();
  const sites = [
    { id: 'acme-shanghai', customer: 'acme' },
    { id: 'bohai-tianjin', customer: 'bohai' },
    { id: 'acme-suzhou', customer: 'acme' },
  ];
  const told = { title, impact, content, subject, sites, kind: 'feature', now } as const;
  const { until, notices } = await giveNotice(store, staff, told);
  expect(notices.map(({ customer, sites: own, earliestStart }) => [customer, own, earliestStart])).toEqual([
    ['acme', ['acme-shanghai', 'acme-suzhou'], now + 36 * hour],
    // Ten working days, as is usual.
    ['bohai', ['bohai-tianjin'], Date.parse('2026-01-23T10:00:00+08:00')],
  ]);
  expect(until).toBe(Date.parse('2026-01-23T10:00:00+08:00'));
  expect((await giveNotice(store, staff, { ...told, now: now + hour })).notices).toEqual(notices);
  expect(await store.changeNotices.ofSubject(staff, subject)).toHaveLength(2);
});

test('the first answer of a customer stands, and is on record', async () => {
  const { no } = await store.changeNotices.give(staff, aNotice({ content: 'b' }));
  const first = await store.changeNotices.acknowledge(staff, no, { at: now, note: 'by telephone' });
  expect(first?.acknowledged).toEqual({ at: now, by: systemActor.id, note: 'by telephone' });
  expect(await store.changeNotices.acknowledge(staff, no, { at: now + 1 })).toEqual(first);
  const trail = await store.audit.stream(staff, `notice/${no}`, { limit: 9 });
  expect(trail.items.map(({ action }) => action)).toEqual(['notice.given', 'notice.acknowledged']);
});

test('pages are by number, the newest first, and may hold the silent ones alone', async () => {
  const made: string[] = [];
  for (const content of ['p', 'q', 'r'])
    made.unshift((await store.changeNotices.give(staff, aNotice({ customer: 'gamma', content }))).no);
  const page = (more: object) => store.changeNotices.list(staff, { customer: 'gamma', limit: 2, ...more });
  const first = await page({});
  const { nextCursor: cursor = '' } = first;
  expect([...first.items, ...(await page({ cursor })).items].map(({ no }) => no)).toEqual(made);
  await store.changeNotices.acknowledge(staff, made[0] ?? '', { at: now });
  expect((await page({ silent: true })).items.map(({ no }) => no)).toEqual(made.slice(1));
});

test('another customer and another vendor find nothing, nor can they answer for it', async () => {
  const { no, subject } = await store.changeNotices.give(staff, aNotice({ content: 'd' }));
  for (const scope of [
    { ...staff, customer: 'bohai' },
    { ...staff, tenant: 'south' },
  ]) {
    expect(await store.changeNotices.get(scope, no)).toBeUndefined();
    expect(await store.changeNotices.acknowledge(scope, no, { at: now })).toBeUndefined();
    const own = (await store.changeNotices.ofSubject(scope, subject)).map((notice) => notice.no);
    expect(own).not.toContain(no);
    expect((await store.changeNotices.list(scope, { customer: 'acme', limit: 9 })).items).toEqual([]);
  }
});
