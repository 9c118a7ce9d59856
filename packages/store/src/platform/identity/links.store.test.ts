import { systemActor } from '@perennial/domain/scope/rules';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { collectionsOf } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import { sha256 } from '../../core/hash.ts';
import { type Transact, transactor } from '../../core/transaction.ts';
import { migrateToFormat11 } from '../../set-up/format-11.ts';
import { linkRepository } from './links.ts';

const client = new mongoose.mongo.MongoClient(freshDatabase());
let context: StoreContext;
beforeAll(async () => {
  await client.connect();
  context = { rows: collectionsOf(client.db()), transact: transactor(client), now: Date.now };
});
afterAll(() => client.close());

const aLink = (purpose = 'invitation') =>
  linkRepository(context).create(
    { tenant: freshName('north'), actor: systemActor, requestId: 'test' },
    { person: 'li-wei', purpose, email: 'li@vendor.example', expiresAt: Date.now() + 60_000 },
    { reason: 'joins the desk' },
  );

test('a link is used once', async () => {
  const { secret } = await aLink();
  const links = linkRepository(context);
  expect(await links.use(secret, 'first')).toMatchObject({ person: 'li-wei' });
  expect(await links.use(secret, 'second')).toBeUndefined();
});

test('a commit that went unanswered and is tried again has used the link, and noted it once', async () => {
  const { secret, link } = await aLink();
  const unanswered: Transact = async (work) => {
    await context.transact(work);
    return context.transact(work);
  };
  const links = linkRepository({ ...context, transact: unanswered });
  expect(await links.use(secret, 'first')).toMatchObject({ person: 'li-wei' });
  const noted = await context.rows.audit.countDocuments({ stream: `link/${link.id}` });
  expect(noted).toBe(2);
});

test('a recovery link and a session of format 10 work after the migration', async () => {
  const { secret } = await aLink('recovery');
  const { links, sessions } = context.rows;
  const link = await links.findOneAndDelete({ _id: sha256(secret) });
  await links.insertOne({ ...link, _id: `recovery/${link._id}` });
  await sessions.insertOne({ _id: 'old' });
  for (const _ of [1, 2]) await migrateToFormat11(context);
  expect(await linkRepository(context).use(secret, 'first')).toMatchObject({ purpose: 'recovery' });
  expect(await sessions.findOne({ _id: 'old' })).toMatchObject({ idleMs: 900_000 });
});
