/** Until format 10, workflow starts, notices and the changes to be indexed each had a collection. They are jobs now. */
import type { mongo } from 'mongoose';
import { hasCode } from '../core/bulk-client.ts';
import { collectionNames } from '../core/indexes.ts';
import { defaultPriority } from '../platform/job/row.ts';

const asJob = (kind: string): mongo.Document[] => [
  { $set: { _id: { $concat: [`${kind}/`, '$_id'] }, kind, priority: defaultPriority } },
];

const asIndexJob: mongo.Document[] = [
  {
    $project: {
      _id: { $concat: ['index/', '$_id'] },
      kind: 'index',
      state: 'unindexed',
      tenant: 1,
      document: { kind: '$kind', no: '$no' },
      createdAt: '$at',
      purge: 1,
    },
  },
];

const queryPlanKilled = 175;

const oldQueues = { starts: asJob('start'), notices: asJob('notice'), searchQueue: asIndexJob };

/** No job is carried out before the format is written, so a repeat after an interruption copies none a second time. */
export const mergeQueues = async (db: mongo.Db): Promise<void> => {
  const present = await collectionNames(db);
  for (const [name, pipeline] of Object.entries(oldQueues)) {
    if (!present.has(name)) continue;
    const $merge = { into: 'jobs', whenMatched: 'keepExisting' };
    await db
      .collection(name)
      .aggregate([...pipeline, { $merge }])
      .toArray()
      .catch((error: unknown) => {
        // Another process has copied the collection, and dropped it.
        if (!hasCode(error, queryPlanKilled)) throw error;
      });
    await db.dropCollection(name);
  }
  // An erasure that was sweeping the notices begins its sweeps again.
  await db.collection('erasures').updateMany({ step: 'notices' }, { $set: { step: 'register', after: '' } });
};
