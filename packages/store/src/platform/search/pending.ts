/**
 * The changes that the index lacks. A ticket's event carries a marker until it is indexed, which costs its writer nothing.
 * Other changes, some of which delete their rows, are jobs of the kind `index`.
 */
import type { mongo } from 'mongoose';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { jobsOf } from '../job/row.ts';
import type { IndexJob, PendingChange } from './row.ts';

export const indexJobs = (rows: Collections): mongo.Collection<IndexJob> => jobsOf(rows);

export const waitingJobs = { kind: 'index', state: 'unindexed' } as const;

/** Newest first. Default: of all tenants, and including imports. */
export const pendingChanges = (
  rows: Collections,
  limit: number,
  { tenant, withImports = true }: { tenant?: string; withImports?: boolean } = {},
): Promise<PendingChange[]> => {
  const own = tenant === undefined ? {} : { tenant };
  const jobs = [
    { $match: { ...waitingJobs, createdAt: { $gte: withImports ? 0 : 1 }, ...own } },
    { $sort: { createdAt: -1 } },
    { $limit: limit },
    { $project: { tenant: 1, kind: '$document.kind', no: '$document.no', at: '$createdAt', purge: 1 } },
  ];
  const pipeline = [
    { $match: { unindexed: { $gt: 0 }, ...own } },
    { $sort: { unindexed: -1 } },
    { $limit: limit },
    { $project: { tenant: 1, kind: 'ticket', no: 1, at: '$unindexed' } },
    { $unionWith: { coll: rows.jobs.collectionName, pipeline: jobs } },
    { $sort: { at: -1 } },
    { $limit: limit },
  ];
  return rows.events.aggregate<PendingChange>(pipeline, { hint: { unindexed: 1 } }).toArray();
};

export const pendingTenants = async (rows: Collections): Promise<string[]> => [
  ...(await rows.events.distinct('tenant', { unindexed: { $gt: 0 } })),
  // By the state alone, so that the server reads one index key for each tenant, however large an import is.
  ...(await indexJobs(rows).distinct('tenant', { state: waitingJobs.state })),
];

export const markIndexed = async (rows: Collections, session: Session, ids: string[]): Promise<void> => {
  const { jobs, events } = Object.groupBy(ids, (id) => (id.startsWith('index/') ? 'jobs' : 'events'));
  if (jobs) await rows.jobs.deleteMany({ _id: { $in: jobs } }, { session });
  if (events)
    await rows.events.updateMany({ _id: { $in: events } }, { $unset: { unindexed: 1 } }, { session });
};
