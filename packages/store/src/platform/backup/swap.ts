/**
 * A restore loads the backup into staging collections, commits by writing one marker, and then renames them over the live
 * ones. Interrupted before the marker, it has changed nothing; after it, whoever opens the store next finishes the renames.
 */
import type { mongo } from 'mongoose';
import { hasCode } from '../../core/bulk-client.ts';

const marker = 'restoring';
export const stagingPrefix = `${marker}.`;
const namespaceNotFound = 26;

const collectionsIn = async (db: mongo.Db): Promise<string[]> =>
  (await db.listCollections({ type: 'collection' }, { nameOnly: true }).toArray())
    .map(({ name }) => name)
    .sort();

export const liveCollections = async (db: mongo.Db): Promise<string[]> =>
  (await collectionsIn(db)).filter(
    (name) => name !== marker && !name.startsWith(stagingPrefix) && !name.startsWith('system.'),
  );

const stagedCollections = async (db: mongo.Db): Promise<string[]> =>
  (await collectionsIn(db)).filter((name) => name.startsWith(stagingPrefix));

export const isRestoreUnfinished = async (db: mongo.Db): Promise<boolean> =>
  (await db.collection(marker).findOne()) !== null;

/** Does nothing unless a restore was committed. Several processes may run it at once. */
export const finishRestore = async (db: mongo.Db): Promise<void> => {
  if (!(await isRestoreUnfinished(db))) return;
  await Promise.all(
    (await stagedCollections(db)).map((name) =>
      db
        .renameCollection(name, name.slice(stagingPrefix.length), { dropTarget: true })
        .catch((e: unknown) => {
          if (!hasCode(e, namespaceNotFound)) throw e;
        }),
    ),
  );
  await db.collection(marker).drop();
};

/** Its majority write also makes the staged documents before it durable. */
export const commitRestore = async (db: mongo.Db): Promise<void> => {
  await db.collection(marker).insertOne({ committedAt: new Date() });
};

export const discardStaged = async (db: mongo.Db): Promise<void> => {
  await finishRestore(db);
  await Promise.all((await stagedCollections(db)).map((name) => db.collection(name).drop()));
};
