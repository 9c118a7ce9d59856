import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { partOf, type StoredMeasured } from './row.ts';

/** Returns the rows of all loads, including those that a later one has superseded. */
export const readStored = async (
  { rows }: StoreContext,
  tenant: string,
  no: string,
  { part, session }: { part?: Measured['part']; session?: Session },
): Promise<StoredMeasured[]> => {
  const ofPart = part && { $or: [{ 'measured.part': part }, { 'measured.batch.part': part }] };
  const found = await rows.migrationMeasured.find({ tenant, no, ...ofPart }, { session }).toArray();
  return found.map(({ measured }) => measured);
};

/**
 * The latest measurement of each part, in the order of their names. At equal times a row of its own wins over a batch, because
 * the final report updates a table's counts without changing the time of its checks.
 */
export const latestOf = (stored: readonly StoredMeasured[], part?: Measured['part']): Measured[] => {
  const batched = stored.flatMap((one) => (one.part === 'batch' ? one.batch : []));
  const all = [...batched, ...stored.filter((one) => one.part !== 'batch')]
    .filter((one) => part === undefined || one.part === part)
    .sort((a, b) => a.at - b.at);
  const latest = new Map(all.map((one) => [partOf(one), one]));
  return [...latest].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
};
