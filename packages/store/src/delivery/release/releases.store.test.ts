import { aRelease } from '@perennial/domain/delivery/release/testing/a-release';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, beforeAll, expect, test } from 'vitest';

const tenant = freshName('tenant');
const staff: Scope = { tenant, actor: systemActor, requestId: 'test' };
const acme: Scope = { ...staff, customer: 'acme' };
const uri = freshDatabase();
const raw = new mongoose.mongo.MongoClient(uri);
let store: Store;
beforeAll(async () => {
  store = openStore({ uri });
  await store.ensureIndexes();
});
afterAll(() => Promise.all([store.close(), raw.close()]));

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

test('a published release can be corrected with a reason, until an upgrade uses it', async () => {
  const release = aRelease({ version: '1.1.0' });
  await store.releases.put(staff, release, undefined);
  expect((await store.releases.put(staff, release, undefined)).outcome).toBe('unchanged');
  const corrected = aRelease({ version: '1.1.0', from: '*' });
  const conflict = { code: 'register.conflict' };
  await expect(store.releases.put(staff, corrected, undefined)).rejects.toMatchObject(conflict);
  await expect(store.releases.put(staff, { ...corrected, state: 'draft' }, 'no')).rejects.toMatchObject(
    conflict,
  );
  const upgrade = (no, state) =>
    raw
      .db()
      .collection('upgrades')
      .insertOne({
        _id: `${tenant}/${no}`,
        tenant,
        release: 'erp@1.1.0',
        state,
        record: { phase: 'rehearsal' },
      });
  await upgrade('U-1', 'aborted');
  expect((await store.releases.put(staff, corrected, 'better')).outcome).toBe('updated');
  await upgrade('U-2', 'running');
  await expect(store.releases.put(staff, release, 'worse')).rejects.toMatchObject(conflict);
  expect(await store.releases.get(staff, release)).toEqual(corrected);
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
