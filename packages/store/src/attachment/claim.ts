import { originalMailName } from '@perennial/domain/inbound/rules';
import type { Rows } from '../core/collections.ts';
import type { StoreContext } from '../core/context.ts';

/**
 * Finds attachments that the caller may be about to refer to. Original mails among them are marked, so that a purge
 * that has already looked for references leaves them alone.
 */
export const claimAttachments = async (
  { rows, now }: StoreContext,
  tenant: string,
  hashes: readonly string[],
): Promise<Rows['attachments'][]> => {
  const filter = { _id: { $in: hashes.map((hash) => `${tenant}/${hash}`) } };
  const found = await rows.attachments.find(filter).toArray();
  if (!found.some(({ meta }) => meta.name === originalMailName)) return found;
  await rows.attachments.updateMany(
    { ...filter, 'meta.name': originalMailName },
    { $set: { claimedAt: now() } },
  );
  return rows.attachments.find(filter).toArray();
};
