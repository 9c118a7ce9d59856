/** The version of the stored data's shape, and how a store gets to the current one. */
import { archiveIndexMark, ensureArchiveIndex } from '../archive-index/rewrite.ts';
import { withClient } from '../core/bulk-client.ts';
import type { StoreContext } from '../core/context.ts';
import { ensureCollections } from '../core/indexes.ts';
import { StoreNotUsable } from './not-usable.ts';

/**
 * Raise it with every change that needs `setUp` to run on existing stores, such as a new index.
 * 1: has no row in `storeInfo`. 2: has one. 3: has the search index, articles and imported tickets.
 * 4: has channels, inbound messages, field support and prevention. 5: has the records of the contract year.
 */
export const storeFormat = 5;

/** Returns undefined for a store that was never set up. @throws StoreNotUsable for a newer format. */
export const formatOf = async ({ rows }: StoreContext): Promise<number | undefined> => {
  const format = (await rows.storeInfo.findOne({ _id: 'store' }))?.format;
  // The set-up of format 1 wrote this mark last.
  if (format === undefined) return (await rows.counters.findOne({ _id: archiveIndexMark })) ? 1 : undefined;
  if (format <= storeFormat) return format;
  throw new StoreNotUsable(
    'newerFormat',
    `The store has format ${format}, but this build of Perennial reads formats up to ${storeFormat}`,
    'upgrade Perennial, or restore a backup that this build made',
  );
};

/** Every step can be repeated and the format is written last, so an interrupted run is resumed by the next one. */
export const setUp = async (uri: string, context: StoreContext): Promise<void> => {
  await formatOf(context);
  await withClient(uri, (client) => ensureCollections(client.db()));
  await ensureArchiveIndex(context);
  await context.rows.storeInfo.updateOne(
    { _id: 'store' },
    { $max: { format: storeFormat } },
    { upsert: true },
  );
};
