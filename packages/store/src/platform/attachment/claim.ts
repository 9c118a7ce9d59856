import { originalMailName } from '@perennial/domain/desk/inbound/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Rows } from '../../core/rows.ts';

/**
 * Finds attachments that the caller may be about to refer to. Those that a purge may delete are marked, so that one
 * that has already looked for references leaves them alone.
 */
export const claimAttachments = async (
  { rows, now }: StoreContext,
  tenant: string,
  hashes: readonly string[],
): Promise<Rows['attachments'][]> => {
  const filter = { _id: { $in: hashes.map((hash) => `${tenant}/${hash}`) } };
  const found = await rows.attachments.find(filter).toArray();
  const purgeable = found.filter(({ meta, erased }) => erased || meta.name === originalMailName);
  if (purgeable.length === 0) return found;
  await rows.attachments.updateMany(
    { _id: { $in: purgeable.map(({ _id }) => _id) } },
    { $set: { claimedAt: now() } },
  );
  return rows.attachments.find(filter).toArray();
};
