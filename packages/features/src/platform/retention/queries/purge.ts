import { uploadLimits } from '@perennial/domain/delivery/migration/upload/parts';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '@perennial/store/core/context';
import type { Session } from '@perennial/store/core/transaction';
import { sourceUploadRepository } from '@perennial/store/delivery/source-upload/repository';
import { chunkIds } from '@perennial/store/platform/attachment/chunks';
import type { Contents } from '@perennial/store/platform/attachment/content';
import { storageEntry } from '@perennial/store/platform/attachment/move';
import { appendAudit } from '@perennial/store/platform/audit/append';
import { entryOf } from '@perennial/store/platform/audit/entry';
import { collectionNamed } from '@perennial/store/platform/erasure/record-name';
import type { RetentionPeriods } from '../rules.ts';
import { erasedFiles } from './erased-files.ts';
import { type Expired, expiredData, isClaimed, kindOf } from './expired.ts';
import { expiredUploads } from './uploads.ts';

type Batch = { collection: Expired['collection']; ids: string[] };
type Removed = { count: number; objectKeys: string[] };

async function* removableBatches(items: AsyncIterable<Expired>): AsyncGenerator<Batch> {
  let batch: Batch | undefined;
  for await (const { collection, id, isProtected } of items) {
    if (isProtected) continue;
    const maxSize = collection === 'attachments' ? 20 : 2_000;
    if (batch && (batch.collection !== collection || batch.ids.length >= maxSize)) {
      yield batch;
      batch = undefined;
    }
    batch ??= { collection, ids: [] };
    batch.ids.push(id);
  }
  if (batch) yield batch;
}

async function* dueBatches(
  context: StoreContext,
  tenant: string,
  periods: RetentionPeriods,
): AsyncGenerator<{ batch: Batch; kind: string }> {
  for await (const batch of removableBatches(erasedFiles(context, tenant)))
    yield { batch, kind: 'erasedFiles' };
  for await (const batch of removableBatches(expiredData(context, tenant, periods)))
    yield { batch, kind: kindOf[batch.collection] };
}

const remove = async (
  { rows, now }: StoreContext,
  session: Session,
  scope: Scope,
  { collection, ids }: Batch,
): Promise<Removed> => {
  const filter = { _id: { $in: ids } };
  if (collection !== 'attachments') {
    // Meanwhile a bounce may have dead-lettered a delivery, or a message may have gone back to triage.
    const stillDue =
      collection === 'deliveries' ? { state: 'sent' } : { expiresAt: { $lt: new Date(now()) } };
    const { deletedCount } = await collectionNamed(rows, collection).deleteMany(
      { ...filter, ...stillDue },
      { session },
    );
    return { count: deletedCount, objectKeys: [] };
  }
  const files = (await rows.attachments.find(filter, { session }).toArray()).filter(
    (row) => !isClaimed(row, now()),
  );
  await rows.attachments.deleteMany({ _id: { $in: files.map(({ _id }) => _id) } }, { session });
  await rows.chunks.deleteMany({ _id: { $in: files.flatMap(chunkIds) } }, { session });
  await appendAudit(
    rows,
    session,
    files.map((row) => storageEntry(scope, row, null, now())),
  );
  return { count: files.length, objectKeys: files.flatMap(({ objectKey }) => objectKey ?? []) };
};

/**
 * Stops as soon as the periods change or a hold is placed. Each batch appends to the same audit stream as those changes,
 * so the transactions conflict, and no batch commits after a hold.
 */
export const purge = async (context: StoreContext, contents: Contents, tenant: string): Promise<void> => {
  const { rows, transact, now } = context;
  const scope: Scope = { tenant, actor: systemActor, requestId: 'retention' };
  const settings = await rows.retention.findOne({ _id: tenant });
  if (settings?.hold) return;
  for await (const { batch, kind } of dueBatches(context, tenant, settings?.periods ?? {})) {
    const removed = await transact(async (session) => {
      if ((await rows.retention.findOne({ _id: tenant }, { session }))?.rev !== settings?.rev)
        return undefined;
      const result = await remove(context, session, scope, batch);
      const changes = [{ path: `/removed/${kind}`, old: null, new: result.count }];
      const noted = {
        type: 'retention',
        id: tenant,
        action: 'retention.purged',
        at: now(),
        rev: settings?.rev,
        record: batch,
        changes,
      };
      await appendAudit(rows, session, [entryOf(scope, noted)]);
      return result;
    });
    if (!removed) return;
    // After the commit: a failure leaves an unused object for `perennial storage clean`, never a row without its bytes.
    for (const key of removed.objectKeys) await (await contents.connection()).bucket.remove(key);
  }
  for (const upload of await expiredUploads(context, tenant))
    await sourceUploadRepository(context).remove(scope, upload, `Unused for ${uploadLimits.keptDays} days`);
};
