import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { longestMs, msOf, parseDuration } from '../contract/duration/parse.ts';
import { rule } from './rule.ts';

const days = msg('duration.inHours');

/** Milliseconds, or text such as `90m`; both are the same plan. */
export const milliseconds = z.union(
  [
    z.int().positive().max(longestMs),
    z
      .string()
      .max(40)
      .superRefine((text, ctx) => {
        const parsed = parseDuration(text, days);
        if ('fault' in parsed)
          ctx.addIssue({ code: 'custom', params: { code: 'duration' }, ...parsed.fault });
      })
      .transform((text) => msOf(text)),
  ],
  rule('duration.msOrText'),
);
