import { z } from 'zod';
import { hours } from '../../../contracts/contract/hours/schema.ts';
import { closed } from '../../../input/closed.ts';
import { milliseconds } from '../../../input/milliseconds.ts';
import { rule } from '../../../input/rule.ts';

export const phasePlan = closed({
  plannedMs: milliseconds.optional(),
  workingDays: z.int().min(1).max(260).optional(),
  hours: hours.optional(),
})
  .refine(({ plannedMs, workingDays }) => plannedMs === undefined || workingDays === undefined, {
    path: ['workingDays'],
    ...rule('phase.bothDurations'),
  })
  .refine((configured) => Object.keys(configured).length > 0, rule('phase.durationRequired'));
