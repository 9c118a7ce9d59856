import type { mongo } from 'mongoose';
import { contextOf, withClient } from '../../core/bulk-client.ts';
import { checkServer } from '../../set-up/check.ts';
import { formatOf, setUp, storeFormat } from '../../set-up/format.ts';
import type { SealKeyRow } from '../audit/seal-row.ts';
import type { StoreManifest } from './dump.ts';
import { requireMasterKey, withCurrentKeys } from './master-key.ts';
import { type PrepareOptions, prepareRestored, type RestoreReport } from './prepare.ts';
import type { Side } from './reapply-access.ts';
import { type Chunk, stageBackup } from './stage.ts';
import { commitRestore, discardStaged, finishRestore, liveCollections, stagingPrefix } from './swap.ts';

export type RestoreOptions = Omit<PrepareOptions, 'takenAt'> & {
  uri: string;
  manifest: StoreManifest;
  /** Ends only once the whole backup has been verified. */
  chunks: AsyncIterable<Chunk>;
  /** The copies of rotated signing keys in the audit anchors. */
  signingKeys?: readonly SealKeyRow[];
  /** Called once the backup has been verified, unless the store is empty. */
  saveReplaced?: () => Promise<void>;
  /** The last chance to fail with nothing replaced. */
  beforeCommit?: () => Promise<void>;
  /** For replacing what goes with the store. */
  afterCommit?: () => Promise<void>;
};

const sideOf = (client: mongo.MongoClient, prefix: string): Side => ({
  ...contextOf(client, prefix),
  collection: (name) => client.db().collection(`${prefix}${name}`),
});

/** What `perennial setup` writes into an empty database. */
const setUpOnly = ['storeInfo', 'counters'];

const hasRecords = async (db: mongo.Db): Promise<boolean> => {
  for (const name of await liveCollections(db))
    if (!setUpOnly.includes(name) && (await db.collection(name).estimatedDocumentCount()) > 0) return true;
  return false;
};

/** Replaces the store with a backup, completely or not at all. The services must be stopped. */
export const restoreStore = (options: RestoreOptions): Promise<RestoreReport & { documents: number }> =>
  withClient(options.uri, async (client) => {
    const { uri, manifest, chunks, masterKey, anchorOf } = options;
    if (manifest.format > storeFormat)
      throw new Error(
        `The backup has store format ${manifest.format}, but this build reads formats up to ${storeFormat}. Upgrade Perennial.`,
      );
    const db = client.db();
    await checkServer(db);
    await discardStaged(db);
    const [replaced, restored] = [sideOf(client, ''), sideOf(client, stagingPrefix)];
    // Another key means another installation, most likely a mistake in MONGODB_URI or --data.
    await requireMasterKey(replaced, masterKey);
    const events = await replaced.rows.audit.estimatedDocumentCount();
    const prepare = async () => {
      const documents = await stageBackup(db, manifest, chunks);
      if (await hasRecords(db)) await options.saveReplaced?.();
      const report = await withCurrentKeys({ replaced, restored }, options, () =>
        prepareRestored({ replaced, restored }, { masterKey, anchorOf, takenAt: manifest.takenAt }),
      );
      if ((await replaced.rows.audit.estimatedDocumentCount()) !== events)
        throw new Error('The store was written to during the restore. Stop all services and restore again.');
      await options.beforeCommit?.();
      return { ...report, documents };
    };
    const report = await prepare().catch(async (e: unknown) => {
      // If the server is gone too, the first error is the one to show, and the next restore cleans up.
      await Promise.allSettled([discardStaged(db)]);
      throw e;
    });
    await commitRestore(db);
    await options.afterCommit?.();
    await finishRestore(db);
    if (((await formatOf(replaced)) ?? 0) < storeFormat) await setUp(uri, replaced);
    return report;
  });
