import { z } from 'zod';
import { registerId } from '../../../customers/register/schema.ts';
import { rule } from '../../../input/rule.ts';
import { timeZone } from '../../calendar/time-zone.ts';

const wallTime = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$|^24:00$/, rule('input.timeOfDay'));
const version = z.int().positive();

/** `24x7`, `{ calendar: cn-office }` with the version in force unless one is named, or an object with its kind. */
export const hours = z.union(
  [
    z.literal('24x7'),
    z.strictObject({ calendar: registerId, version: version.optional() }),
    z.discriminatedUnion(
      'kind',
      [
        z.strictObject({ kind: z.literal('24x7') }),
        z
          .strictObject({ kind: z.literal('weekdays'), tz: timeZone, from: wallTime, to: wallTime })
          .refine((h) => h.from < h.to, { path: ['to'], ...rule('input.afterFrom', { from: 'from' }) }),
        z.strictObject({ kind: z.literal('calendar'), id: registerId, version: version.optional() }),
      ],
      rule('contract.hoursKind'),
    ),
  ],
  rule('contract.hours'),
);
export type HoursFile = z.infer<typeof hours>;
