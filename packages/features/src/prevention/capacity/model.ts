import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { probeSchema } from '@perennial/domain/prevention/probe/schema';
import { z } from 'zod';
import { capacityLimits } from './rules.ts';

export const resourceName = z
  .string()
  .regex(/^(disk|database|users)(-[a-z0-9-]{1,30})?$/, rule('capacity.resource'));

const amount = z.number().min(0).max(1e18);

export const samplesBody = closed({
  samples: z
    .array(
      closed({
        at: z.iso
          .datetime({ offset: true, ...rule('input.timestamp') })
          .optional()
          .describe('Default: now'),
        value: amount.describe('Bytes, or a number of users'),
        limit: amount.positive().optional(),
      }),
    )
    .min(1)
    .max(capacityLimits.samplesPerRequest),
  replace: z.boolean().optional().describe('Replaces the values of these days, to correct a wrong one'),
});

export const seriesBody = closed({
  leadDays: z.int().min(1).max(730).default(30),
  limit: amount.positive().optional().describe('Replaces the limit of the samples'),
  probe: probeSchema
    .refine(({ how }) => ['sql', 'promql', 'disk', 'command'].includes(how), rule('capacity.probe'))
    .optional()
    .describe('Collects a sample each day'),
});
export type SeriesSettings = z.output<typeof seriesBody>;
