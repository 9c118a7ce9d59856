import { model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { setupSteps } from './rules.ts';

const named = { id: z.string(), name: z.string() };

export const setupSchema = model('UpgradeSetup', {
  steps: z.array(
    z.object({
      step: z.enum(setupSteps),
      done: z.boolean(),
      permitted: z.boolean().describe('Whether the caller may do it'),
    }),
  ),
  customers: z.array(z.object(named)),
  products: z.array(
    z.object({
      ...named,
      from: z.string().optional().describe('The version that the next release installs over, by default'),
    }),
  ),
  sites: z.array(
    z.object({
      ...named,
      customer: z.string(),
      staging: z.boolean(),
      version: z.string().optional(),
      connected: z
        .boolean()
        .describe('It has a product, a way to run its commands and, in production, a window'),
      agentSilent: z.boolean(),
    }),
  ),
});
export type UpgradeSetup = z.output<typeof setupSchema>;

export const draftSchema = model('UpgradeDraft', {
  text: z.string().describe('The plan, in YAML'),
  basedOn: z.string().optional().describe('The upgrade whose plan was reused'),
  leftOut: z
    .array(z.object({ site: z.string(), why: z.string() }))
    .describe('Production sites that lack the release and are not in the plan'),
});
