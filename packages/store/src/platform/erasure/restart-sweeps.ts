import { recordLayouts } from '@perennial/domain/generated/features';
import type { StoreContext } from '../../core/context.ts';

/** Format 7 sweeps the record types in another order, so an erasure that stopped among them would skip some. */
export const restartSweeps = async ({ rows }: StoreContext): Promise<void> => {
  await rows.erasures.updateMany(
    { state: 'queued', step: { $in: Object.keys(recordLayouts) } },
    { $set: { step: 'archive', after: '', kept: {} } },
  );
};
