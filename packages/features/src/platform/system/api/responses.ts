import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const systemStatusSchema = model('SystemStatus', {
  at: instant,
  oldestStartMs: z.number(),
  parkedStarts: z.number(),
  parkedDeliveries: z.number(),
  sealLagMs: z.number(),
  workers: z
    .array(
      z.object({
        lastSeenAt: instant.optional(),
        queue: z.enum(['io', 'report', 'flow', 'copy']),
        workers: z.number(),
      }),
    )
    .nullable(),
});
