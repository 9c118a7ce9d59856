/** How the parts stand that work where nobody looks: whoever runs Perennial sees here what holds it up. */

import { iso } from '@perennial/domain/time/iso';
import { route } from '@perennial/service-kit/route';
import type { QueueWorkers } from '@perennial/temporal/workers';
import type { Routes } from '../../api-deps.ts';
import { systemStatusSchema } from './api/responses.ts';

/** Counting ends here: whoever has this many need not know how many more. */
const countedAtMost = 200;

const viewOf = ({ lastSeenAt, ...queue }: QueueWorkers) => ({
  ...queue,
  ...(lastSeenAt === undefined ? {} : { lastSeenAt: iso(lastSeenAt) }),
});

export const routes: Routes = (app, { store, now, workers }) => {
  route(app, {
    method: 'get',
    path: '/v1/system',
    permission: 'system.read',
    summary: 'Get the system status',
    description: 'Pending workflow starts, failed deliveries, audit sealing lag, and workers by task queue.',
    tag: 'System',
    response: systemStatusSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const [oldestStartMs, parkedStarts, sealLagMs, deliveries, queues] = await Promise.all([
        store.starts.oldestAgeMs(now()),
        store.starts.parked(countedAtMost),
        store.seals.lagMs(now()),
        store.deliveries.list(scope, { state: 'parked', limit: countedAtMost }),
        // Undefined while Temporal is away: what else is known is shown all the same.
        workers?.().catch(() => undefined),
      ]);
      return respond({
        at: iso(now()),
        oldestStartMs,
        parkedStarts: parkedStarts.length,
        parkedDeliveries: deliveries.items.length,
        sealLagMs,
        workers: queues?.map(viewOf) ?? null,
      });
    },
  });
};
