/** Loads a backup into the staging collections. */

import { BSON } from 'mongodb';
import { DocumentSequence } from 'mongodb/lib/cmap/commands.js';
import type { mongo } from 'mongoose';
import { isRetiredIndex } from '../../core/indexes.ts';
import type { Definition, StoreManifest } from './dump.ts';
import { liveCollections, stagingPrefix } from './swap.ts';

const { EJSON } = BSON;

export type Chunk = { collection: string; bson: Buffer };

type Batch = { collection: string; documents: DocumentSequence };

const insertsAtOnce = 3;
/** Even of the smallest documents, this is below the server's limit of 100,000 per insert. */
const batchBytes = 1 << 20;

/** Like `Promise.all`, but nothing is still writing when it throws and the staging collections are dropped. */
const all = async (work: Promise<unknown>[]): Promise<void> => {
  await Promise.allSettled(work);
  await Promise.all(work);
};

/** Sends the bytes as they are: decoding and encoding them again would take longer than the server's whole work. */
const insert = async (db: mongo.Db, { collection, documents }: Batch): Promise<number> => {
  const { n, writeErrors } = await db.command({
    insert: `${stagingPrefix}${collection}`,
    documents,
    writeConcern: { w: 1 },
  });
  if (writeErrors) throw new Error(`Failed to load collection ${collection}: ${writeErrors[0].errmsg}`);
  return n;
};

/** Joins the chunks of a collection, because the server inserts large batches faster. */
async function* batchesOf(chunks: AsyncIterable<Chunk>): AsyncGenerator<Batch> {
  let batch: Batch | undefined;
  let bytes = 0;
  for await (const { collection, bson } of chunks) {
    if (batch && (batch.collection !== collection || bytes >= batchBytes)) {
      yield batch;
      [batch, bytes] = [undefined, 0];
    }
    batch ??= { collection, documents: new DocumentSequence('documents') };
    bytes = batch.documents.push({}, bson);
  }
  if (batch) yield batch;
}

/** Returns the number of documents. `chunks` may throw at any point; the live collections are never touched. */
export const stageBackup = async (
  db: mongo.Db,
  manifest: StoreManifest,
  chunks: AsyncIterable<Chunk>,
): Promise<number> => {
  // A collection that the backup does not have is replaced by an empty one.
  const definitions = new Map<string, Definition>([
    ...(await liveCollections(db)).map((name): [string, Definition] => [name, { options: {}, indexes: [] }]),
    ...manifest.collections.map(({ name, definition }): [string, Definition] => {
      const { options, indexes }: Definition = EJSON.parse(definition);
      return [name, { options, indexes: indexes.filter((index) => !isRetiredIndex(name, index.name)) }];
    }),
  ]);
  const forEach = (work: (staged: string, definition: Definition) => Promise<unknown>) =>
    all([...definitions].map(([name, definition]) => work(`${stagingPrefix}${name}`, definition)));
  await forEach((staged, { options }) => db.command({ create: staged, ...options, writeConcern: { w: 1 } }));

  let loaded = 0;
  const batches = batchesOf(chunks);
  const load = async (): Promise<void> => {
    for await (const batch of batches) {
      const inserted = await insert(db, batch);
      loaded += inserted;
    }
  };
  await all(Array.from({ length: insertsAtOnce }, load));

  let found = 0;
  await forEach(async (staged) => {
    const count = await db.collection(staged).estimatedDocumentCount();
    found += count;
  });
  if (found !== loaded)
    throw new Error(`Loaded ${loaded} documents but found ${found}. Is another restore running?`);
  // Last, because a TTL index starts deleting at once.
  await forEach(async (staged, { indexes }) => {
    if (indexes.length > 0) await db.command({ createIndexes: staged, indexes, writeConcern: { w: 1 } });
  });
  return loaded;
};
