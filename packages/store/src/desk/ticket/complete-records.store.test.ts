import { vendorOf } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, expect, test } from 'vitest';
import { rowOf } from './row.ts';

const uri = freshDatabase();
const store = openStore({ uri });
const client = new mongoose.mongo.MongoClient(uri);
const db = client.db();
afterAll(() => Promise.all([store.close(), client.close()]));

test('format 11 completes open and archived tickets, and signals the open one’s workflow', async () => {
  await store.ensureIndexes();
  const { record } = aTicket({});
  const { tenant } = record;
  const file = { sha256: 'a'.repeat(64), name: '标签.png', type: 'image/png', bytes: 1 };
  const draft = {
    channel: 'email',
    externalId: 'x',
    receivedAt: 1,
    from: { address: 'a@b', verified: true },
    text: '',
    attachments: [file],
  };
  const { id } = await store.inbound.acceptLeased(tenant, draft);
  const old = { ...record, inbound: id, attachments: [file.sha256], needsTriage: true, seq: 2 };
  await db.collection('tickets').insertOne(rowOf({ ...old, no: 'T-1' }, 1));
  await db.collection('archive').insertOne(rowOf({ ...old, no: 'T-2', number: 2 }, 1));
  await db
    .collection('events')
    .insertOne({ tenant, no: 'T-1', seq: 2, event: { kind: 'update-posted', actor: { role: 'agent' } } });
  for (const _ of [1, 2]) {
    await db.collection('storeInfo').updateOne({}, { $set: { format: 10 } });
    await store.ensureIndexes();
  }
  const facts = {
    attachmentNames: { [file.sha256]: file.name },
    sources: { site: 'inferred', module: 'inferred', impact: 'inferred' },
  };
  const get = async (no) => (await store.tickets.get(vendorOf({ tenant, requestId: 'test' }), no)).record;
  expect([await get('T-1'), await get('T-2')]).toMatchObject([{ ...facts, lastWriter: 'staff' }, facts]);
  expect(await store.starts.lease(Date.now() + 1, 1, 9)).toMatchObject([
    {
      input: {
        workflowId: `ticket/${tenant}/T-1`,
        signal: 'complete',
        args: [{ ...facts, lastWriter: 'staff' }],
      },
    },
  ]);
});
