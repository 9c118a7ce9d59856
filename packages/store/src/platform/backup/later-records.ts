/** Counts what a restore discards. Every change has an audit event, so the two audit trails tell. */
import { isRealVendor } from '@perennial/domain/platform/vendor/scratch';
import { ofTenant } from '../audit/marker.ts';
import type { Sides } from './reapply-access.ts';

/** `added`: records that the backup lacks. `changed`: those that it has in an older state. */
export type LaterRecords = { tenant: string; type: string; added: number; changed: number };

/** Leaves out the signed events that both logs are known to share. */
const candidates = async ({ replaced, restored }: Sides, tenant: string): Promise<object> => {
  const newest = await restored.rows.audit.findOne({ place: ofTenant(tenant) }, { sort: { place: -1 } });
  if (!newest) return { tenant };
  const { _id, hash, place } = newest;
  const isShared = await replaced.rows.audit.findOne({ _id, hash, place });
  return isShared ? { tenant, place: { $not: { ...ofTenant(tenant), $lte: place } } } : { tenant };
};

export const laterRecords = async (sides: Sides): Promise<LaterRecords[]> => {
  const { audit } = sides.replaced.rows;
  const from = sides.restored.rows.audit.collectionName;
  const found: LaterRecords[] = [];
  for (const tenant of (await audit.distinct('tenant')).filter(isRealVendor)) {
    const types = audit.aggregate<{ _id: string; added: number; all: number }>([
      { $match: await candidates(sides, tenant) },
      { $project: { stream: 1, seq: 1, hash: 1, type: '$event.record.type' } },
      { $lookup: { from, localField: '_id', foreignField: '_id', as: 'kept' } },
      { $match: { $expr: { $not: { $in: ['$hash', '$kept.hash'] } } } },
      { $group: { _id: '$stream', type: { $first: '$type' }, first: { $min: '$seq' } } },
      { $group: { _id: '$type', all: { $sum: 1 }, added: { $sum: { $toInt: { $eq: ['$first', 1] } } } } },
      { $sort: { _id: 1 } },
    ]);
    for await (const { _id: type, added, all } of types)
      found.push({ tenant, type, added, changed: all - added });
  }
  return found;
};
