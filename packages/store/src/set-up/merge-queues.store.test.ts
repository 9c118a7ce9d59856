import { vendorOf } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { MongoClient } from 'mongodb';
import { expect, onTestFinished, test } from 'vitest';
import { collectionNames } from '../core/indexes.ts';
import { rowOf } from '../desk/ticket/row.ts';
import { eventRowOf } from '../desk/ticket/write-events.ts';

test('the rows that wait in the queues of format 10 are each carried out once', async () => {
  const uri = freshDatabase();
  const [store, client] = [openStore({ uri }), new MongoClient(uri)];
  onTestFinished(() => Promise.all([store.close(), client.close()]));
  await store.ensureIndexes();
  const [db, tenant] = [client.db(), 'north'];
  // A vendor's first pass would index every ticket.
  await store.tickets.nextNumber(tenant);
  while (await store.search.index());

  const { record, event } = aTicket({ tenant, number: 1_001 });
  const workflowId = 'ticket/north/T-1001';
  const queued = { tenant, state: 'queued', dueAt: 5, attempts: 0, createdAt: 5 };
  const withoutDeadline = { ...event, data: { ...event.data, clock: undefined, dueAt: undefined } };
  const old = {
    tickets: [rowOf({ ...record, title: '盘点差异', attachmentNames: [], sources: {} }, 1)],
    events: [eventRowOf(record, event, workflowId)],
    starts: [
      { _id: workflowId, ...queued, input: { record } },
      { _id: 'approval/north/A-1', ...queued, input: {}, state: 'parked', attempts: 10, error: 'poison' },
    ],
    notices: [
      {
        _id: `${workflowId}/1`,
        ...queued,
        customer: 'acme',
        workflowId,
        event: JSON.parse(JSON.stringify(withoutDeadline)),
        record,
      },
    ],
    searchQueue: [{ _id: 'random', tenant, kind: 'ticket', no: 'T-1001', at: 5 }],
  };
  for (const [name, rows] of Object.entries(old)) await db.collection(name).insertMany(rows);
  await db.collection('surveys').createIndex({ 'tenant': 1, 'survey.customer': 1 });
  await db.collection('storeInfo').updateOne({}, { $set: { format: 10, oldestCompatible: 10 } });
  await store.checkSetUp();
  // An interrupted migration had copied this one, but not yet dropped its collection.
  await db.collection('notices').insertMany(old.notices);
  await store.ensureIndexes();
  expect((await collectionNames(db)).isDisjointFrom(new Set(['starts', 'notices', 'searchQueue']))).toBe(
    true,
  );

  expect(await db.collection('surveys').indexExists('tenant_1_survey.customer_1')).toBe(false);

  const relayed = await store.jobs.lease(9, 0, 9);
  expect(relayed).toMatchObject([{ kind: 'start', workflowId, input: { record } }]);
  expect(await store.starts.parked(9)).toMatchObject([{ id: 'approval/north/A-1', error: 'poison' }]);
  const notices = await store.notices.lease(9, 0, 9);
  expect(notices).toMatchObject([{ workflowId, event, record }]);
  expect(notices[0].event.data.dueAt).toBeGreaterThan(record.openedAt);
  await store.starts.done(workflowId);
  await store.notices.expand(notices[0].id, []);
  while (await store.search.index());
  const hits = await store.search.query(vendorOf({ tenant, requestId: 'test' }), { q: '盘点', limit: 5 });
  expect(hits).toMatchObject([{ no: 'T-1001' }]);
  expect(await db.collection('jobs').distinct('state', { _id: { $not: /complete$/ } })).toEqual(['parked']);
});
