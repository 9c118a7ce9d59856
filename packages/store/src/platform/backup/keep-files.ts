/** Keeps the attachments whose bytes the backup lacks, so that they stay readable and `storage clean` leaves them alone. */
import { systemActor } from '@perennial/domain/scope/rules';
import type { Rows } from '../../core/rows.ts';
import { chunkIds, readChunks, writeChunks } from '../attachment/chunks.ts';
import { storageEntry } from '../attachment/move.ts';
import { appendAudit } from '../audit/append.ts';
import type { Side, Sides } from './reapply-access.ts';

type Row = Rows['attachments'];

const inBucket = { objectKey: { $exists: true } };

/** An incomplete backup names objects, which may have been moved into MongoDB since. */
const followMoves = async ({ replaced, restored }: Sides): Promise<void> => {
  for await (const row of restored.rows.attachments.find(inBucket)) {
    const bytes = await readChunks(replaced.rows, row);
    if (!bytes) continue;
    await writeChunks(restored.rows, row, bytes);
    await restored.rows.attachments.updateOne({ _id: row._id }, { $unset: { objectKey: '' } });
  }
};

const addLater = ({ rows, transact, now }: Side, row: Row): Promise<void> =>
  transact(async (session) => {
    const entry = storageEntry(
      { tenant: row.tenant, actor: systemActor, requestId: 'restore' },
      row,
      's3',
      now(),
    );
    const changes = [{ path: '/bytes', old: null, new: row.meta.bytes }];
    await rows.attachments.insertOne(row, { session });
    await appendAudit(rows, session, [{ ...entry, action: 'attachment.stored', changes }]);
  });

/** Returns how many attachments in the bucket are newer than the backup. */
export const keepFiles = async (sides: Sides): Promise<number> => {
  const { replaced, restored } = sides;
  const { attachments, chunks } = restored.rows;
  await followMoves(sides);
  let later = 0;
  for await (const row of replaced.rows.attachments.find(inBucket).batchSize(500)) {
    const { _id, objectKey } = row;
    if (!(await attachments.findOne({ _id }))) {
      await addLater(restored, row);
      later += 1;
    } else if ((await chunks.countDocuments({ _id: { $in: chunkIds(row) } })) < row.chunks)
      await attachments.updateOne({ _id }, { $set: { objectKey } });
  }
  return later;
};
