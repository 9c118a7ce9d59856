import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { longestMs, msOf, parseDuration } from '../contracts/contract/duration/parse.ts';
import { rule } from './rule.ts';

const days = msg('duration.inHours');

const durationText = z
  .string()
  .max(40)
  .superRefine((text, ctx) => {
    const parsed = parseDuration(text, days);
    if ('fault' in parsed) ctx.addIssue({ code: 'custom', params: { code: 'duration' }, ...parsed.fault });
  })
  .transform((text) => msOf(text));

/** Milliseconds, or text such as `90m`; both are the same plan. */
export const milliseconds = z.union(
  [z.int().positive().max(longestMs), durationText],
  rule('duration.msOrText'),
);

/** The same, within inclusive bounds. */
export const millisecondsIn = (min: number, max: number = Number.MAX_SAFE_INTEGER) => {
  const bounded = z.int().min(min).max(max);
  return z
    .union([bounded, durationText.pipe(bounded)], rule('duration.msOrText'))
    .meta({ 'x-duration': true });
};
