/** Reads every collection of the store as of one instant, without decoding the documents. */
import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { BSON } from 'mongodb';
import type { mongo } from 'mongoose';
import pLimit from 'p-limit';
import { contextOf, withClient } from '../../core/bulk-client.ts';
import { formatOf } from '../../set-up/format.ts';
import { attachmentContents } from '../attachment/content.ts';
import type { DamagedFile } from '../attachment/storage-port.ts';
import type { MasterKey } from '../master-key/ring.ts';
import { keyRing } from '../secret/key-ring.ts';
import { secretRepository } from '../secret/named.ts';
import { wrapper } from '../secret/wrap.ts';
import { dumpAttachments, dumpParts, type FileDump } from './dump-files.ts';
import { requireMasterKey } from './master-key.ts';
import { documentsIn, forEachBatch } from './raw-batches.ts';
import { withinSnapshotWindow } from './snapshot-window.ts';
import { finishRestore, liveCollections } from './swap.ts';

/** `takenAt`: epoch ms. `definition`: the collection's options and indexes in Extended JSON. */
export type StoreManifest = {
  format: number;
  takenAt: number;
  collections: { name: string; definition: string }[];
};

export type Definition = { options: mongo.Document; indexes: mongo.Document[] };

export type DumpSink = {
  manifest(manifest: StoreManifest): Promise<void>;
  /** `bson`: whole documents, concatenated. Called concurrently for different collections. */
  documents(collection: string, bson: Buffer): Promise<void>;
};

/** `deleted` and `damaged`: the files whose bytes are not in the backup. `unreachable`: how many of the latter the bucket did not serve. */
export type DumpResult = {
  documents: number;
  deleted: string[];
  damaged: DamagedFile[];
  unreachable: number;
};

/** The files in a snapshot. The rows of `attachments` are compressed, because there may be millions. */
type FileList = { attachments: Buffer[]; parts: string[] };

const collectionsAtOnce = 2;
const attachmentChunk = /^[^/]+\/[0-9a-f]{64}\/\d+$/;

const describe = async (db: mongo.Db, names: string[]): Promise<StoreManifest['collections']> => {
  const listed = await db.listCollections({}, { nameOnly: false }).toArray();
  return Promise.all(
    names.map(async (name) => {
      const indexes = (await db.collection(name).indexes()).filter((index) => index.name !== '_id_');
      const definition: Definition = {
        options: listed.find((one) => one.name === name)?.options ?? {},
        indexes,
      };
      return { name, definition: BSON.EJSON.stringify(definition) };
    }),
  );
};

/** Writes everything but the files, which could take longer than MongoDB keeps a snapshot. */
const dumpSnapshot = async (db: mongo.Db, names: string[], { write }: FileDump): Promise<FileList> => {
  const { cursor } = await db.command({
    find: 'counters',
    limit: 1,
    singleBatch: true,
    readConcern: { level: 'snapshot' },
  });
  if (!cursor.atClusterTime) throw new Error('MongoDB did not return the time of its snapshot.');
  const readConcern = { level: 'snapshot', atClusterTime: cursor.atClusterTime };
  const files: FileList = { attachments: [], parts: [] };
  const dump = (name: string): Promise<void> => {
    const find = { find: name, readConcern };
    if (name === 'attachments')
      return forEachBatch(db, find, async ({ bson }) => void files.attachments.push(zstdCompressSync(bson)));
    if (name !== 'chunks') return forEachBatch(db, find, (batch) => write(name, batch));
    // The index alone answers this query.
    return forEachBatch(db, { ...find, projection: { _id: 1 }, hint: '_id_' }, async ({ bson }) => {
      for (const document of documentsIn(bson)) {
        const { _id } = BSON.deserialize(document);
        if (!attachmentChunk.test(_id)) files.parts.push(_id);
      }
    });
  };
  const limit = pLimit(collectionsAtOnce);
  await Promise.all(names.map((name) => limit(dump, name))).finally(() => limit.clearQueue());
  return files;
};

/** Writers are not blocked. `anyFormat` also accepts a store of a newer release, or one that has lost its format. */
export const dumpStore = (
  { uri, masterKey, anyFormat }: { uri: string; masterKey: MasterKey; anyFormat?: boolean },
  sink: DumpSink,
): Promise<DumpResult> =>
  withClient(uri, async (client) => {
    const db = client.db();
    await finishRestore(db);
    const store = contextOf(client);
    const format = anyFormat
      ? ((await store.rows.storeInfo.findOne({ _id: 'store' }))?.format ?? 1)
      : await formatOf(store);
    if (format === undefined) throw new Error(`The database "${db.databaseName}" is not a Perennial store.`);
    await requireMasterKey(store, masterKey);
    const names = await liveCollections(db);
    const collections = await describe(db, names);
    await sink.manifest({ format, takenAt: Date.now(), collections });
    let documents = 0;
    const dump: FileDump = {
      async write(collection, { bson, count }) {
        documents += count;
        if (count > 0) await sink.documents(collection, bson);
      },
      deleted: new Set(),
      damaged: [],
      outage: { files: 0, inARow: 0 },
    };
    const files = await withinSnapshotWindow(client, () => dumpSnapshot(db, names, dump));
    const wrapping = wrapper(masterKey);
    const contents = attachmentContents(store, keyRing(store, wrapping), secretRepository(store, wrapping));
    await dumpParts(store.rows, files.parts, dump);
    for (const rows of files.attachments) await dumpAttachments(contents, zstdDecompressSync(rows), dump);
    return { documents, deleted: [...dump.deleted], damaged: dump.damaged, unreachable: dump.outage.files };
  });
