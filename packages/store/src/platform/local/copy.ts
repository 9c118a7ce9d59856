/** Copies a store that nobody writes to into an empty database, and verifies the copy. */
import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { BSON } from 'mongodb';
import type { mongo } from 'mongoose';
import { contextOf, withClient } from '../../core/bulk-client.ts';
import { collectionNames } from '../../core/indexes.ts';
import { sealKey } from '../audit/seal-key.ts';
import { verifyLog } from '../audit/verify-log.ts';

export type CopyOptions = { from: string; to: string; masterKey: Uint8Array; signal: AbortSignal };
export type CopyReport = { documents: number; auditEvents: number; warnings: string[] };

const batchBytes = 4 << 20;

/** Keeps each value's BSON type, which would otherwise be guessed again from a JavaScript number. */
const documentsOf = (collection: mongo.Collection): mongo.FindCursor<mongo.Document> =>
  collection.find({}, { promoteValues: false, bsonRegExp: true, batchSize: 500 });

const copyCollection = async (from: mongo.Collection, to: mongo.Db, signal: AbortSignal): Promise<void> => {
  const target = await to.createCollection(from.collectionName);
  const indexes = (await from.indexes()).filter(({ name }) => name !== '_id_');
  if (indexes.length > 0) await target.createIndexes(indexes.map(({ v: _v, ns: _ns, ...index }) => index));
  let [batch, bytes]: [mongo.Document[], number] = [[], 0];
  for await (const document of documentsOf(from)) {
    signal.throwIfAborted();
    batch.push(document);
    bytes += BSON.calculateObjectSize(document);
    if (bytes < batchBytes) continue;
    await target.insertMany(batch);
    [batch, bytes] = [[], 0];
  }
  if (batch.length > 0) await target.insertMany(batch);
};

/** The count, and a sum of hashes that does not depend on the order in which a server returns documents. */
const summaryOf = async (collection: mongo.Collection): Promise<{ count: number; sum: bigint }> => {
  let [count, sum] = [0, 0n];
  // MongoDB stores `_id` as the first field, wherever it was sent.
  for await (const { _id, ...fields } of documentsOf(collection)) {
    count += 1;
    sum += BigInt(
      `0x${createHash('sha256')
        .update(BSON.serialize({ _id, ...fields }))
        .digest('hex')}`,
    );
  }
  return { count, sum };
};

/** @throws Error naming the first collection or audit log that differs. */
export const verifyCopy = async (
  from: mongo.MongoClient,
  to: mongo.MongoClient,
  masterKey: Uint8Array,
): Promise<CopyReport> => {
  const report: CopyReport = { documents: 0, auditEvents: 0, warnings: [] };
  for (const name of await collectionNames(from.db())) {
    const original = await summaryOf(from.db().collection(name));
    const copy = await summaryOf(to.db().collection(name));
    if (copy.count !== original.count)
      throw new Error(`Collection ${name} has ${original.count} documents, but its copy has ${copy.count}.`);
    if (copy.sum !== original.sum) throw new Error(`The copy of collection ${name} has different contents.`);
    report.documents += copy.count;
  }
  const [source, target] = [contextOf(from), contextOf(to)];
  for (const { tenant } of await target.rows.sealKeys.find().toArray()) {
    if (masterKey.length !== 32)
      throw new Error('The audit log cannot be verified: set PERENNIAL_MASTER_KEY to the key of this store.');
    const key = await sealKey(target, tenant, masterKey);
    const finding = await verifyLog(target, tenant, key);
    report.auditEvents += finding.size + finding.unsealed;
    if (!finding.bad) continue;
    // Damage that the original has too is evidence: it is kept and reported, and does not block the start.
    const damage = `${finding.bad.what}: ${finding.bad.why}`;
    if (!isDeepStrictEqual(finding, await verifyLog(source, tenant, key)))
      throw new Error(`The copied audit log of ${tenant} does not verify (${damage}).`);
    report.warnings.push(`the audit log of ${tenant} was already damaged before the move (${damage})`);
  }
  return report;
};

export const copyStore = ({ from, to, masterKey, signal }: CopyOptions): Promise<CopyReport> =>
  withClient(from, (source) =>
    withClient(to, async (target) => {
      for (const name of await collectionNames(source.db()))
        await copyCollection(source.db().collection(name), target.db(), signal);
      return verifyCopy(source, target, masterKey);
    }),
  );
