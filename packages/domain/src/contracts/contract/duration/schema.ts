import { type Message, msg } from '@perennial/messages/message';
import { z } from 'zod';
import { rule } from '../../../input/rule.ts';
import { longestMs, parseDuration } from './parse.ts';

export const positiveMs = z.int().positive().max(longestMs);

/** A duration as text; the parsed value is taken when the contract is normalized. */
const durationText = (days: Message, keyword?: string) =>
  z
    .string(rule('duration.unitRequired'))
    .max(40)
    .superRefine((text, ctx) => {
      if (text === keyword) return;
      const parsed = parseDuration(text, days);
      if ('fault' in parsed) ctx.addIssue({ code: 'custom', params: { code: 'duration' }, ...parsed.fault });
    });

export const duration = durationText(msg('duration.inHours'));

export const durationOrDay = durationText(msg('contract.everyDay'), 'day');

/**
 * Open time as text, `same-day`, or working days: at the same wall time, or at the end of that day. `ms` is the stored form, so that
 * a contract that was read can be written back.
 */
export const target = z.union(
  [
    durationText(msg('duration.daysAmbiguous'), 'same-day'),
    z
      .strictObject({
        workingDays: z.int().min(0, rule('contract.zeroDays')).max(3650),
        endOfDay: z.boolean().default(false),
      })
      .refine(({ workingDays, endOfDay }) => workingDays !== 0 || endOfDay, {
        path: ['workingDays'],
        params: { code: 'too_small' },
        ...rule('contract.zeroDays'),
      }),
    z.strictObject({ ms: positiveMs }),
  ],
  rule('duration.target'),
);
export type TargetFile = z.infer<typeof target>;
