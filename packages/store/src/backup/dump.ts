/** Reads every collection of the store as of one instant, without decoding the documents. */
import { setImmediate } from 'node:timers/promises';
import mongoose, { type mongo } from 'mongoose';
import { contextOf, withClient } from '../core/bulk-client.ts';
import type { MasterKey } from '../master-key/ring.ts';
import { formatOf } from '../set-up/format.ts';
import { requireMasterKey } from './master-key.ts';
import { withinSnapshotWindow } from './snapshot-window.ts';
import { finishRestore, liveCollections } from './swap.ts';

const { EJSON } = mongoose.mongo.BSON;

/** `takenAt`: epoch ms. `definition`: the collection's options and indexes in Extended JSON. */
export type StoreManifest = {
  format: number;
  takenAt: number;
  collections: { name: string; definition: string }[];
};

export type Definition = { options: mongo.Document; indexes: mongo.Document[] };

export type DumpSink = {
  manifest(manifest: StoreManifest): Promise<void>;
  /** `bson`: whole documents, concatenated. */
  documents(collection: string, bson: Buffer): Promise<void>;
};

/** Small batches become garbage while they are young, which keeps memory low. These collections have large documents. */
const batchSizes: Record<string, number> = { chunks: 1, tiles: 20 };

const describe = async (db: mongo.Db, name: string): Promise<StoreManifest['collections'][number]> => {
  const collection = db.collection(name);
  const indexes = (await collection.indexes()).filter((index) => index.name !== '_id_');
  const definition: Definition = { options: await collection.options(), indexes };
  return { name, definition: EJSON.stringify(definition) };
};

const dumpCollection = async (
  collection: mongo.Collection,
  session: mongo.ClientSession,
  sink: DumpSink,
): Promise<number> => {
  const name = collection.collectionName;
  const cursor = collection.find<Uint8Array>({}, { session, raw: true, batchSize: batchSizes[name] ?? 250 });
  let count = 0;
  for (let more = await cursor.hasNext(); more; ) {
    const documents = cursor.readBufferedDocuments();
    count += documents.length;
    // The request for the next batch goes out first, so that the server works while this one is written.
    const writing = setImmediate().then(() => sink.documents(name, Buffer.concat(documents)));
    [more] = await Promise.all([cursor.hasNext(), writing]);
  }
  return count;
};

/** Returns the number of documents. Writers are not blocked. */
export const dumpStore = (
  { uri, masterKey }: { uri: string; masterKey: MasterKey },
  sink: DumpSink,
): Promise<number> =>
  withClient(uri, async (client) => {
    const db = client.db();
    await finishRestore(db);
    const store = contextOf(client);
    const format = await formatOf(store);
    if (format === undefined) throw new Error(`The database "${db.databaseName}" is not a Perennial store.`);
    await requireMasterKey(store, masterKey);
    const names = await liveCollections(db);
    const collections = await Promise.all(names.map((name) => describe(db, name)));
    await sink.manifest({ format, takenAt: Date.now(), collections });
    // The first read fixes the snapshot for all later ones, so collections are read one after another.
    return withinSnapshotWindow(client, () =>
      client.withSession({ snapshot: true }, async (session) => {
        let documents = 0;
        for (const name of names) documents += await dumpCollection(db.collection(name), session, sink);
        return documents;
      }),
    );
  });
