import { serviceKeys, zeroRules } from '@perennial/domain/contracts/entitlement/rules';
import { versionRefSchema } from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const entitlementUseSchema = model('EntitlementUse', {
  service: z.enum(serviceKeys),
  unit: z.enum(['count', 'days', 'hours', 'unlimited']),
  period: z.string(),
  limit: z.number().nullable(),
  granted: z.number().optional(),
  reserved: z.number(),
  drawn: z.number(),
  free: z.number().nullable(),
  billed: z.number(),
  atZero: z.enum(zeroRules),
});

export const entitlementsSchema = model('Entitlements', {
  contract: versionRefSchema,
  at: instant,
  items: z.array(entitlementUseSchema),
});
