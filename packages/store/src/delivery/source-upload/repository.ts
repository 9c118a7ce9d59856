import { randomUUID } from 'node:crypto';
import {
  type PartQuery,
  type UploadedFile,
  uploadLimits,
} from '@perennial/domain/delivery/migration/upload/parts';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { hashParts, readParts, removeParts, writePart } from '../../core/file-parts.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import { isOnHold, refuseOnHold } from '../../platform/retention/hold.ts';

const actions = ['started', 'stored', 'held', 'removed'] as const;

const rowId = (tenant: string, { upload, name }: Pick<UploadedFile, 'upload' | 'name'>): string =>
  `${tenant}/${upload}/${name}`;

const partsOf = (tenant: string, file: UploadedFile) => ({ ...file, key: `${tenant}/upload/${file.id}` });

export const sourceUploadRepository = ({ rows, transact, now }: StoreContext) => {
  /** Ordered by upload and name. */
  const list = async (tenant: string, upload?: string): Promise<UploadedFile[]> => {
    const found = await rows.sourceUploads.find({ tenant }).sort({ _id: 1 }).toArray();
    return found.map(({ file }) => file).filter((file) => file.upload === (upload ?? file.upload));
  };
  const event = (scope: Scope, file: UploadedFile, action: (typeof actions)[number], reason?: string) => {
    const { id, upload, name, bytes, sha256 = null } = file;
    const changes = {
      started: [{ path: '/name', old: null, new: `${upload}/${name}` }],
      stored: [{ path: '/sha256', old: null, new: sha256 }],
      held: [{ path: '/name', old: null, new: `${upload}/${name}` }],
      removed: [{ path: '/name', old: `${upload}/${name}`, new: null }],
    }[action];
    const noted = {
      type: 'upload',
      id,
      action: `upload.${action}`,
      at: now(),
      rev: actions.indexOf(action) + 1,
    };
    return entryOf(scope, { ...noted, changes, reason, record: { upload, name, bytes, sha256 } });
  };
  /** Returns the file if its content is to be removed. Under a legal hold it becomes an upload of its own instead. */
  const retire = async (
    session: Session,
    scope: Scope,
    old: UploadedFile,
  ): Promise<UploadedFile | undefined> => {
    const { tenant } = scope;
    if (old.sha256 === undefined || !(await isOnHold(rows, tenant, session))) {
      await appendAudit(rows, session, [event(scope, old, 'removed')]);
      return old;
    }
    const file = { ...old, upload: `replaced-${old.id}` };
    await rows.sourceUploads.insertOne({ _id: rowId(tenant, file), tenant, file }, { session });
    await appendAudit(rows, session, [event(scope, file, 'held')]);
    return undefined;
  };
  return {
    list,
    read: async (tenant: string, file: UploadedFile): Promise<AsyncIterable<Buffer>> =>
      readParts(rows, partsOf(tenant, file)),
    /** A part without `id` starts the file, and replaces one of the same name. */
    async putPart(
      scope: Scope,
      { upload, name, bytes, offset, id }: PartQuery & { upload: string },
      data: Buffer,
    ): Promise<UploadedFile> {
      const { tenant } = scope;
      const _id = rowId(tenant, { upload, name });
      const stored = (await rows.sourceUploads.findOne({ _id }))?.file;
      const replacedMeanwhile = invalidField('/id', 'replaced', msg('upload.replaced'));
      if (id !== undefined && stored?.id !== id) throw replacedMeanwhile;
      if (!stored && (await rows.sourceUploads.countDocuments({ tenant })) >= uploadLimits.files)
        throw invalidField('/name', 'limit', msg('upload.tooMany', { limit: uploadLimits.files }));
      const [continued, replaced] = id === undefined ? [undefined, stored] : [stored, undefined];
      const file = continued ?? { id: randomUUID(), upload, name, bytes, received: 0, uploadedAt: now() };
      if (file.sha256 !== undefined) return file;
      await writePart(rows, partsOf(tenant, file), offset, data);
      file.received = offset + data.length;
      if (file.received === file.bytes) file.sha256 = await hashParts(rows, partsOf(tenant, file));
      const events = [
        ...(continued ? [] : [event(scope, file, 'started')]),
        ...(file.sha256 ? [event(scope, file, 'stored')] : []),
      ];
      if (events.length === 0) {
        await rows.sourceUploads.updateOne(
          { _id, 'file.id': id },
          { $set: { 'file.received': file.received } },
        );
        return file;
      }
      const removed = await transact(async (session) => {
        if ((await rows.sourceUploads.findOne({ _id }, { session }))?.file.id !== stored?.id)
          throw replacedMeanwhile;
        await rows.sourceUploads.replaceOne({ _id }, { tenant, file }, { upsert: true, session });
        const old = replaced && (await retire(session, scope, replaced));
        await appendAudit(rows, session, events);
        return old;
      });
      if (removed) await removeParts(rows, partsOf(tenant, removed));
      return file;
    },
    /** Returns the files that were removed. @throws DomainError `retention.onHold` */
    async remove(scope: Scope, upload: string, reason: string): Promise<UploadedFile[]> {
      const files = await list(scope.tenant, upload);
      for (const file of files) {
        await refuseOnHold(rows, scope.tenant);
        // The content goes first: after a crash, the row is still there to be removed again.
        await removeParts(rows, partsOf(scope.tenant, file));
        await transact(async (session) => {
          const row = { '_id': rowId(scope.tenant, file), 'file.id': file.id };
          const { deletedCount } = await rows.sourceUploads.deleteOne(row, { session });
          if (deletedCount > 0) await appendAudit(rows, session, [event(scope, file, 'removed', reason)]);
        });
      }
      return files;
    },
  };
};
