import type { PlatformStore } from '../../../open.ts';
import type { ErasureJob } from '../port.ts';

/** Leases the next due erasure, as the relay does, and reads its position. */
export const leaseErasure = async (
  store: PlatformStore,
  now: number,
  leaseMs: number,
): Promise<ErasureJob | undefined> => {
  const [job] = await store.jobs.lease(now, leaseMs, 1, 'erasure');
  return job && store.erasures.pending(job.tenant, job.id);
};
