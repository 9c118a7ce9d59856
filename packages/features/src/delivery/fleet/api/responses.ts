import { planStates, versionStates } from '@perennial/domain/delivery/fleet/rules';
import { intervalSchema, localizedTextSchema } from '@perennial/feature-kit/http/schemas';
import { model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const siteWindowsSchema = model('SiteWindows', {
  site: z.string(),
  timeZone: z.string(),
  windows: z.array(intervalSchema.extend({ endsWith: z.enum(['window', 'freeze']) })),
  freezes: z.array(intervalSchema.extend({ name: localizedTextSchema.optional(), freeze: z.string() })),
});

export const fleetPlanEntrySchema = model('FleetPlanEntry', {
  customer: z.string(),
  plan: z.string(),
  version: z.string(),
  on: z.string(),
  product: z.string(),
  note: localizedTextSchema.optional(),
  sites: z.array(z.object({ state: z.enum(planStates), site: z.string(), installed: z.string().optional() })),
});

export const plannedVersionSchema = model('PlannedVersion', {
  plan: z.string(),
  version: z.string(),
  on: z.string(),
});

export const fleetSiteSchema = model('FleetSite', {
  name: z.string(),
  state: z.enum(versionStates),
  site: z.string(),
  customer: z.string(),
  ticket: z.string().optional(),
  product: z.string(),
  installed: z.string().optional(),
  planned: plannedVersionSchema.optional(),
  ring: z.string().optional(),
  next: plannedVersionSchema.optional(),
});
