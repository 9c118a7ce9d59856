import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { sha256 } from '../../core/hash.ts';
import type { AttachmentOwner, Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../audit/append.ts';
import { chunkBytes, writeChunks } from './chunks.ts';
import { claimAttachments } from './claim.ts';
import type { Contents } from './content.ts';
import { isPrintedType, moveAttachment } from './move.ts';
import { isOwner, metaFor, ownerOf, ownersOf } from './owners.ts';
import type { Attachment } from './port.ts';

/** After a failed upload, so that a burst of mail does not wait for one timeout after another. */
const bucketPauseMs = 30_000;

type Upload = (file: { _id: string; tenant: string }, bytes: Uint8Array) => Promise<string | undefined>;

/** Returns no key if the file belongs in MongoDB. That includes an outage of the bucket, which must not delay a ticket. */
const uploader = ({ now }: StoreContext, contents: Contents): Upload => {
  let pausedUntil = 0;
  return async (file, bytes) => {
    if (now() < pausedUntil || (await contents.settings())?.target !== 's3') return undefined;
    try {
      return await contents.upload(file, bytes);
    } catch (error) {
      if (!(error instanceof DomainError)) throw error;
      pausedUntil = now() + bucketPauseMs;
      process.emitWarning(`failed to upload attachment ${file._id}; storing it in MongoDB. ${error.message}`);
      return undefined;
    }
  };
};

/** A new owner is a change like any other; which owners there were before stands in the events before. */
const writeAudit = (
  { rows, now }: StoreContext,
  session: Session,
  { tenant, customer, actor, requestId }: Scope,
  { meta: { sha256: hash, bytes }, owners }: Rows['attachments'],
): Promise<void> => {
  const rev = owners?.length ?? 0;
  return appendAudit(rows, session, [
    {
      tenant,
      stream: `attachment/${hash}`,
      at: new Date(now()).toISOString(),
      actor: { id: actor.id, kind: actor.kind },
      action: rev === 1 ? 'attachment.stored' : 'attachment.ownerAdded',
      record: { type: 'attachment', id: hash, rev, hash },
      changes: [
        ...(rev === 1 ? [{ path: '/bytes', old: null, new: bytes }] : []),
        {
          path: `/owners/${rev - 1}`,
          old: null,
          new: customer === undefined ? 'staff' : `customer:${customer}`,
        },
      ],
      cause: { requestId },
    },
  ]);
};

/**
 * Stored once per tenant and hash; who puts the bytes is an owner from then on, be it a customer or the vendor's staff.
 * The same bytes twice from one owner answer the first; nobody is shown the name or instant of another owner.
 */
export const putAttachment = (store: StoreContext, contents: Contents) => {
  const upload = uploader(store, contents);
  return async (
    scope: Scope,
    { bytes, type, name }: { bytes: Uint8Array; type: string; name?: string },
  ): Promise<Attachment> => {
    const { rows, transact, now } = store;
    const { tenant } = scope;
    const owner = ownerOf(scope);
    const hash = sha256(bytes);
    const _id = `${tenant}/${hash}`;
    const [known] = await claimAttachments(store, tenant, [hash]);
    const isText = isPrintedType(type);
    if (known?.objectKey && isText) await moveAttachment(store, contents, scope, known, bytes);
    if (known && isOwner(known, owner)) return metaFor(known, owner);
    const chunks = Math.ceil(bytes.length / chunkBytes);
    const objectKey = known || isText ? undefined : await upload({ _id, tenant }, bytes);
    if (!known && !objectKey) await writeChunks(rows, { _id, chunks }, bytes);
    const named = name === undefined ? {} : { name };
    return transact(async (session): Promise<Attachment> => {
      const first = await rows.attachments.findOne({ _id }, { session });
      if (first && isOwner(first, owner)) return metaFor(first, owner);
      const put: AttachmentOwner = { customer: owner, ...named, createdAt: now() };
      const row: Rows['attachments'] = first
        ? { ...first, owners: [...ownersOf(first), put] }
        : {
            _id,
            tenant,
            meta: { sha256: hash, bytes: bytes.length, type, ...named, createdAt: put.createdAt },
            chunks,
            objectKey,
            owners: [put],
          };
      if (first) await rows.attachments.updateOne({ _id }, { $set: { owners: row.owners } }, { session });
      else await rows.attachments.insertOne(row, { session });
      await writeAudit(store, session, scope, row);
      return metaFor(row, owner);
    });
  };
};
