import { securityStates } from '@perennial/domain/platform/security-event/rules';
import { actorRefSchema, completionSchema } from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const securityEventSchema = model('SecurityEvent', {
  id: z.string(),
  kind: z.string(),
  state: z.enum(securityStates),
  review: completionSchema.optional(),
  at: instant,
  lastAt: instant,
  count: z.number(),
  actor: actorRefSchema,
  about: z.string().optional(),
  detail: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])),
});
