import type { Scope } from '@perennial/domain/scope/rules';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Rows } from '../../core/rows.ts';
import { isConflict, type Session } from '../../core/transaction.ts';
import { appendAudit } from '../audit/append.ts';
import { type Entry, entryOf } from '../audit/entry.ts';
import { chunkIds, writeChunks } from './chunks.ts';
import type { Contents } from './content.ts';
import { ownersOf } from './owners.ts';
import type { StorageKind } from './storage-port.ts';

type Row = Rows['attachments'];

export const storageOf = ({ objectKey }: Row): StorageKind => (objectKey ? 's3' : 'mongodb');

export const packTextType = 'application/vnd.perennial.revalidation+json';

/** The texts of controlled documents and packs stay in MongoDB, because reporting prints them and has no master key. */
export const isPrintedType = (type: string): boolean => type === 'text/markdown' || type === packTextType;

/** The same text has another type if it was first uploaded as a file. */
export const isDocumentText = async (rows: Collections, { tenant, meta }: Row): Promise<boolean> => {
  if (isPrintedType(meta.type)) return true;
  const revision = { 'content.sha256': meta.sha256, 'content.file': null };
  const filter = { tenant, 'document.revisions': { $elemMatch: revision } };
  return (await rows.documents.findOne(filter, { projection: { _id: 1 } })) !== null;
};

/** The audit event of a move, or of a removal if `to` is null. */
export const storageEntry = (scope: Scope, row: Row, to: StorageKind | null, at: number): Entry => {
  const { sha256 } = row.meta;
  const entry = entryOf(scope, {
    type: 'attachment',
    id: sha256,
    action: to ? 'attachment.moved' : 'attachment.removed',
    at,
    rev: ownersOf(row).length,
    record: null,
    changes: [{ path: '/storage', old: storageOf(row), new: to }],
  });
  return { ...entry, record: { ...entry.record, hash: sha256 } };
};

/** A move that was killed leaves its rows locked until a service or MongoDB aborts its transaction. */
const whenUnlocked = async <T>(work: () => Promise<T>): Promise<T> => {
  for (const deadline = Date.now() + 120_000; ;) {
    try {
      return await work();
    } catch (error) {
      if (!isConflict(error) || Date.now() > deadline) throw error;
    }
  }
};

/**
 * Moves an attachment to the other storage. The copy is read back before the row points to it, so an interruption leaves
 * at most an unused copy. Returns false if the attachment was moved or deleted concurrently.
 */
export const moveAttachment = async (
  { rows, transact, now }: StoreContext,
  contents: Contents,
  scope: Scope,
  row: Row,
  bytes: Uint8Array,
): Promise<boolean> => {
  const { _id } = row;
  const objectKey = row.objectKey ? undefined : await contents.upload(row, bytes);
  if (!objectKey) await writeChunks(rows, row, bytes);
  const copy = { ...row, objectKey };
  await contents.readCopy(copy);
  const switchToCopy = async (session: Session): Promise<boolean> => {
    const current = await rows.attachments.findOne({ _id }, { session });
    if (!current || current.objectKey !== row.objectKey) return false;
    await rows.attachments.updateOne(
      { _id },
      objectKey ? { $set: { objectKey } } : { $unset: { objectKey: '' } },
      { session },
    );
    if (objectKey) await rows.chunks.deleteMany({ _id: { $in: chunkIds(row) } }, { session });
    await appendAudit(rows, session, [storageEntry(scope, row, storageOf(copy), now())]);
    return true;
  };
  const isMoved = await whenUnlocked(() => transact(switchToCopy));
  const unused = isMoved ? row.objectKey : objectKey;
  if (unused) await (await contents.connection()).bucket.remove(unused);
  return isMoved;
};
