import { model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const payloadsSchema = model('Payloads', {
  payloads: z.array(
    z.looseObject({ metadata: z.record(z.string(), z.string()).optional(), data: z.string().optional() }),
  ),
});
