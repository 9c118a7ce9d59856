import { z } from 'zod';
import { hours } from '../../contract/hours/schema.ts';
import { closed } from '../../input/closed.ts';
import { milliseconds } from '../../input/milliseconds.ts';

export const phasePlan = closed({
  plannedMs: milliseconds.optional(),
  workingDays: z.int().min(1).max(260).optional(),
  hours: hours.optional(),
})
  .refine(({ plannedMs, workingDays }) => plannedMs === undefined || workingDays === undefined, {
    path: ['workingDays'],
    error: 'say `plannedMs` or `workingDays`, not both',
  })
  .refine((said) => Object.keys(said).length > 0, { error: 'say plannedMs: 4h, or workingDays: 2' });
