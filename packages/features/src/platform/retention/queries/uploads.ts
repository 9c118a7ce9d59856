/** A migration's uploaded source files hold personal data that an erasure cannot search, so they expire. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { uploadLimits } from '@perennial/domain/delivery/migration/upload/parts';
import type { StoreContext } from '@perennial/store/core/context';

/** The uploads that no open run reads, and that have been neither added to nor read by a run for their period. */
export const expiredUploads = async ({ rows, now }: StoreContext, tenant: string): Promise<string[]> => {
  const before = now() - uploadLimits.keptDays * dayMs;
  const recent = await rows.sourceUploads.distinct('file.upload', {
    tenant,
    'file.uploadedAt': { $gte: before },
  });
  const old = await rows.sourceUploads.distinct('file.upload', { tenant, 'file.upload': { $nin: recent } });
  if (old.length === 0) return [];
  const hashes = await rows.migrations.distinct('record.planHash', {
    tenant,
    $or: [{ open: true }, { 'record.updatedAt': { $gte: before } }],
  });
  const plans = await rows.migrationPlans.find({ tenant, hash: { $in: hashes } }).toArray();
  return old.filter((upload) => !plans.some(({ plan }) => plan.includes(`"upload:${upload}"`)));
};
