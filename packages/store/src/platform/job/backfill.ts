/** Queues the jobs that were pending before the outbox existed, or before a kind of job followed their record type. */
import { followedRecords, type Job, type JobKind } from '@perennial/domain/platform/background/rules';
import { allRecordLayouts } from '@perennial/domain/platform/record/layout';
import type { mongo } from 'mongoose';
import type { StoreContext } from '../../core/context.ts';
import { jobFields, jobKey, jobOfRow } from './row.ts';

const batch = 200;
const queued = { state: 'queued' };

/** Never changes a job that is already in the outbox. */
const copy = async <Row extends { _id: string; dueAt?: unknown }>(
  { rows, transact }: StoreContext,
  source: mongo.Collection<Row>,
  pending: object,
  jobOf: (row: mongo.WithId<Row>) => [JobKind, Job],
): Promise<void> => {
  // In a transaction, so that a job which another process has finished meanwhile is not queued again.
  const copyBatch = (after: string): Promise<string | undefined> =>
    transact(async (session) => {
      const filter = { ...pending, _id: { $gt: after } } as mongo.Filter<Row>;
      const found = await source.find(filter, { session }).sort({ _id: 1 }).limit(batch).toArray();
      const writes = found.map((row) => {
        const [kind, job] = jobOf(row);
        const update = { $setOnInsert: jobFields(kind, job, Number(row.dueAt ?? 0)) };
        return { updateOne: { filter: { _id: jobKey(kind, job) }, update, upsert: true } };
      });
      if (writes.length > 0) await rows.jobs.bulkWrite(writes, { session });
      return found[batch - 1]?._id;
    });
  let last: string | undefined = '';
  while (last !== undefined) last = await copyBatch(last);
};

const copyOldQueues = async (store: StoreContext): Promise<void> => {
  const { rows } = store;
  await copy(store, rows.pagings, queued, (row) => ['paging', jobOfRow(row)]);
  await copy(store, rows.erasures, queued, (row) => ['erasure', jobOfRow(row)]);
  await copy(store, rows.runs, queued, (row) => ['sla-recalculation', jobOfRow(row)]);
  await copy(store, rows.migrationIssues, queued, (row) => ['migration-issue', jobOfRow(row)]);
  await copy(store, rows.changeNotices, queued, ({ tenant, notice }) => [
    'change-notice',
    { tenant, id: notice.no },
  ]);
  await copy(store, rows.protectionJobs, queued, ({ kind, tenant, no }) => [kind, { tenant, id: no }]);
  await rows.protectionJobs.deleteMany({});
};

type Backfill = { name: string; run: (store: StoreContext) => Promise<void> };

const backfills: Backfill[] = [
  { name: 'old-queues', run: copyOldQueues },
  ...followedRecords.map(({ kind, record }): Backfill => {
    const [collection] = allRecordLayouts.find(([, { name }]) => name === record) ?? [];
    return {
      name: `${kind}/${record}`,
      async run(store) {
        if (!collection)
          throw new Error(
            `The job ${kind} follows the unknown record type ${record}; correct its declaration`,
          );
        await copy(store, store.rows[collection], { isOpen: true }, (row) => [
          kind,
          { tenant: row.tenant, id: jobOfRow(row).id },
        ]);
      },
    };
  }),
];

export const needsJobBackfill = async ({ rows }: StoreContext): Promise<boolean> => {
  const done = (await rows.storeInfo.findOne({ _id: 'store' }))?.jobBackfills ?? [];
  return backfills.some(({ name }) => !done.includes(name));
};

/** Safe to repeat. Returns the names to add to `jobBackfills` in `storeInfo`. */
export const backfillJobs = async (store: StoreContext): Promise<string[]> => {
  for (const { run } of backfills) await run(store);
  return backfills.map(({ name }) => name);
};
