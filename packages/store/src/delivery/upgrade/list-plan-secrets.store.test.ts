import { customerRow, siteRow } from '@perennial/domain/customers/register/schema';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { expect, onTestFinished, test } from 'vitest';
import { collectionsOf } from '../../core/collections.ts';
import { transactor } from '../../core/transaction.ts';
import { listPlanSecrets } from './list-plan-secrets.ts';

test('the sites of a signed upgrade list its secrets, and no other site does', async () => {
  const uri = freshDatabase();
  const [store, client] = [openStore({ uri }), new mongoose.mongo.MongoClient(uri)];
  onTestFinished(() => Promise.all([store.close(), client.close()]));
  await store.ensureIndexes();
  const scope = { tenant: 'north', actor: systemActor, requestId: 'test' };
  const target = { kind: 'script', folder: '/srv/erp', env: { OWN: 'secret:PLANT' } };
  const ids = ['signed', 'unsigned', 'other'];
  await store.registers.put(scope, 'customers', [customerRow.parse({ id: 'acme', name: 'Acme' })], 'test');
  const sites = ids.map((id) => siteRow.parse({ id, name: id, customer: 'acme', target }));
  await store.registers.put(scope, 'sites', sites, 'test');
  const headers = { 'X-Key': 'secret:KEY', 'X-Own': 'secret:OWN' };
  const plan = aPlan({ checks: [{ id: 'up', probe: { kind: 'http', path: '/', headers } }] });
  for (const [no, site, state] of [
    ['U-1001', 'signed', 'executing'],
    ['U-1002', 'unsigned', 'pending'],
  ]) {
    const opening = anUpgrade({ no, plan });
    const { planHash } = opening.record;
    opening.record.approvals = [{ gate: 'plan', state, planHash }];
    await store.upgrades.open(scope, opening);
    const planned = [{ site, wave: 1, customer: 'acme', from: '1.0.0', to: '1.1.0' }];
    await store.siteUpgrades.plan('north', no, { planHash, sites: planned, reason: 'test' });
  }
  const context = { rows: collectionsOf(client.db()), transact: transactor(client), now: Date.now };
  for (const _ of [1, 2]) await listPlanSecrets(context);
  const listed = await Promise.all(
    ids.map(async (id) => (await store.registers.get(scope, 'sites', id)).secrets),
  );
  expect(listed).toEqual([{ KEY: 'secret:KEY' }, undefined, undefined]);
});
