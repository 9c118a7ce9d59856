import { personRow } from '@perennial/domain/customers/register/schema';
import { type Actor, type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { expect, onTestFinished, test } from 'vitest';
import { collectionsOf } from '../../core/collections.ts';
import { transactor } from '../../core/transaction.ts';
import { backfillKeyCreators } from './backfill-creators.ts';

const by = (actor: Actor): Scope => ({ tenant: 'north', actor, requestId: 'test' });
const person = (id: string): Actor => ({ id, kind: 'person', role: 'administrator' });

test('old keys get their creators from the audit log, and a leaver’s end', async () => {
  const uri = freshDatabase();
  const store = openStore({ uri, now: Date.now });
  onTestFinished(() => store.close());
  await store.ensureIndexes();
  const client = await new mongoose.mongo.MongoClient(uri).connect();
  onTestFinished(() => client.close());
  const context = { rows: collectionsOf(client.db()), transact: transactor(client), now: Date.now };
  const system = by(systemActor);
  const people = ['stays', 'left'].map((id) => personRow.parse({ id, name: id }));
  await store.registers.put(system, 'people', people, 'seed');
  const create = async (name: string, actor: Actor): Promise<Actor> => {
    const draft = { name, role: 'administrator', expiresAt: Date.now() + 60_000 } as const;
    return { id: (await store.keys.create(by(actor), draft)).key.id, kind: 'key', role: draft.role };
  };
  await create('operator', systemActor);
  await create('kept', person('stays'));
  await create('grandchild', await create('child', await create('parent', person('left'))));
  await context.rows.keys.updateMany({}, { $unset: { 'key.createdBy': '' } });
  await store.identity.activation.deactivate(system, 'left', 'left the company');

  await backfillKeyCreators(context);
  const keys = await store.keys.list(system);
  expect(Object.fromEntries(keys.map((key) => [key.name, [key.createdBy, 'revokedAt' in key]]))).toEqual({
    operator: [undefined, false],
    kept: [['stays'], false],
    parent: [['left'], true],
    child: [['left'], true],
    grandchild: [['left'], true],
  });
  await backfillKeyCreators(context);
  expect(await store.keys.list(system)).toEqual(keys);
});
