import type { Collections } from '../../core/collections.ts';
import { cached } from '../reference/cache.ts';

/** False for nearly every ticket and delivery, which then need not read the erasures. */
export const isAnyErasureRunning = (rows: Collections, tenant: string): Promise<boolean> =>
  cached(rows, tenant, 'erasing', async () => {
    const running = { tenant, $or: [{ state: 'queued' as const }, { 'openTickets.0': { $exists: true } }] };
    return (await rows.erasures.findOne(running, { projection: { _id: 1 } })) !== null;
  });
