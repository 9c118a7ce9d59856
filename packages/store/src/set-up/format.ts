/** The version of the stored data's shape, and how a store gets to the current one. */

import { withClient } from '../core/bulk-client.ts';
import type { StoreContext } from '../core/context.ts';
import { ensureCollections } from '../core/indexes.ts';
import { linkOriginals } from '../desk/inbound/link-originals.ts';
import { archiveIndexMark, ensureArchiveIndex } from '../platform/archive-index/rewrite.ts';
import { restartSweeps } from '../platform/erasure/restart-sweeps.ts';
import { backfillJobs } from '../platform/job/backfill.ts';
import { mergeQueues } from './merge-queues.ts';
import { StoreNotUsable } from './not-usable.ts';
import { readStoreInfo } from './store-info.ts';

/**
 * Raise it with every change that needs `setUp` to run on existing stores, such as a new index.
 * 1: has no row in `storeInfo`. 2: has one. 3: has the search index, articles and imported tickets.
 * 4: has channels, inbound messages, field support and prevention. 5: has the records of the contract year.
 * 6: has the indexes by which tenants share the queues. 7: has product files and the data that upgrades compare,
 * queues all jobs in one outbox, and counts allowances and caps by each contract's own periods.
 * 8: has the watchdog's findings and the ids of applied commands. 9: has ledgers, opening positions and service plans.
 * 10: indexes ratings, due starts, and refiled tickets, whose breaches earn no credits.
 * 11: has the settings of older vendors and ticket rules, which no longer equal the schemas' defaults. Every customer has
 *     a ledger, and every payment an allocation. `starts`, `notices` and `searchQueue` are part of `jobs`, and reference data
 *     has a version. Has draft replies.
 */
export const storeFormat = 11;

/**
 * The format of the oldest build that may still use a store of `storeFormat`. Leave it when a format only adds
 * collections, indexes or optional fields, so that the previous release can run beside this one. Otherwise raise it too.
 */
export const oldestCompatibleFormat = 11;

/** Returns undefined for a store that was never set up. @throws StoreNotUsable for a newer, incompatible format. */
export const formatOf = async ({ rows }: StoreContext): Promise<number | undefined> => {
  const { format, oldestCompatible } = (await readStoreInfo(rows)) ?? {};
  // The set-up of format 1 wrote this mark last.
  if (format === undefined) return (await rows.counters.findOne({ _id: archiveIndexMark })) ? 1 : undefined;
  if (Math.min(format, oldestCompatible ?? format) <= storeFormat) return format;
  throw new StoreNotUsable(
    'newerFormat',
    `The store has format ${format}, but this build of Perennial reads formats up to ${storeFormat}`,
    'upgrade Perennial, or restore a backup that this build made',
  );
};

/** Every step can be repeated and the format is written last, so an interrupted run is resumed by the next one. */
export const setUp = async (uri: string, context: StoreContext): Promise<void> => {
  // The indexes of a newer format belong to the newer build.
  const format = (await formatOf(context)) ?? 0;
  if (format > storeFormat) return;
  await withClient(uri, async (client) => {
    await ensureCollections(client.db());
    await mergeQueues(client.db());
  });
  await ensureArchiveIndex(context);
  if (format < 7) {
    // Loaded only here: its calendars and schemas would slow down the start of every backup.
    const { recountAll } = await import('../contracts/recalculation/recount.ts');
    await recountAll(context);
    await restartSweeps(context);
    await linkOriginals(context);
  }
  if (format > 0 && format < 11) {
    const { migrateToFormat11 } = await import('./format-11.ts');
    await migrateToFormat11(context);
  }
  const backfilled = await backfillJobs(context);
  await context.rows.storeInfo.updateOne(
    { _id: 'store' },
    {
      $max: { format: storeFormat, oldestCompatible: oldestCompatibleFormat },
      // The rules of accounts belong to a module, which takes their step when it next opens the store.
      ...(format > 0 && format < 11 && { $set: { hasOldAccounts: true } }),
      ...(format > 0 && format < 9 && { $min: { ledgerSince: context.now() } }),
      $addToSet: { jobBackfills: { $each: backfilled } },
    },
    { upsert: true },
  );
};
