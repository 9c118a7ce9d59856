import { aRelease } from '@perennial/domain/release/testing/a-release';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';

const tenant = freshName('tenant');
const staff: Scope = { tenant, actor: systemActor, requestId: 'test' };
const acme: Scope = { ...staff, customer: 'acme' };
let store: Store;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase() });
  await store.ensureIndexes();
});
afterAll(() => store.close());

test('a draft is written again with a reason, and hidden from customers until it is released', async () => {
  const draft = aRelease({ version: '1.0.0', state: 'draft' });
  expect((await store.releases.put(staff, draft, undefined)).outcome).toBe('created');
  expect(await store.releases.get(acme, draft)).toBeUndefined();
  const released = { ...draft, state: 'released' as const };
  await expect(store.releases.put(staff, released, undefined)).rejects.toMatchObject({
    code: 'request.invalid',
    details: { errors: [{ path: '/reason' }] },
  });
  expect((await store.releases.put(staff, released, 'tested')).outcome).toBe('updated');
  expect(await store.releases.get(acme, draft)).toEqual(released);
  expect(await store.audit.verify(tenant, 'release/erp@1.0.0')).toEqual({ events: 2 });
});

test('what is released stays as it is, and putting it again changes nothing', async () => {
  const release = aRelease({ version: '1.1.0' });
  await store.releases.put(staff, release, undefined);
  expect((await store.releases.put(staff, release, undefined)).outcome).toBe('unchanged');
  const other = aRelease({ version: '1.1.0', from: '*' });
  await expect(store.releases.put(staff, other, 'better')).rejects.toMatchObject({
    code: 'register.conflict',
  });
  expect(await store.releases.get(staff, release)).toEqual(release);
});

test('a release that would wait for itself is refused, and nothing of it is kept', async () => {
  const needs = (product: string) => ({ dependsOn: [{ product, range: '*' }] });
  await store.releases.put(staff, aRelease({ product: 'a', ...needs('b') }), undefined);
  const b = aRelease({ product: 'b', ...needs('a') });
  await expect(store.releases.put(staff, b, undefined)).rejects.toMatchObject({
    code: 'request.invalid',
    details: { errors: [{ path: '/dependsOn', code: 'cycle' }] },
  });
  expect(await store.releases.get(staff, b)).toBeUndefined();
});

test('the newest version comes first, by number and not by letter; other vendors see none', async () => {
  for (const version of ['2.9.0', '2.10.0', '2.10.0-rc.1'])
    await store.releases.put(staff, aRelease({ product: 'portal', version }), undefined);
  const list = await store.releases.list(staff, { product: 'portal' });
  expect(list.map(({ version }) => version)).toEqual(['2.10.0', '2.10.0-rc.1', '2.9.0']);
  expect(await store.releases.list({ ...staff, tenant: freshName('other') })).toEqual([]);
});

test('a withdrawn release stays on record; a draft has nothing to withdraw', async () => {
  const release = aRelease({ product: 'lab' });
  await store.releases.put(staff, release, undefined);
  expect(await store.releases.withdraw(staff, release, 'loses lots')).toMatchObject({ state: 'withdrawn' });
  expect(await store.releases.withdraw(staff, release, 'again')).toMatchObject({ state: 'withdrawn' });
  expect(await store.audit.verify(tenant, 'release/lab@1.3.0')).toEqual({ events: 2 });
  const draft = aRelease({ product: 'lab', version: '2.0.0', state: 'draft' });
  await store.releases.put(staff, draft, undefined);
  await expect(store.releases.withdraw(staff, draft, 'no')).rejects.toMatchObject({
    code: 'register.conflict',
  });
  expect(await store.releases.withdraw(staff, { product: 'lab', version: '9.9.9' }, 'no')).toBeUndefined();
});
