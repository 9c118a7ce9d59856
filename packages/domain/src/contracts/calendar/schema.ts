/** What users write for a calendar, in JSON or YAML. What spans several fields is in check.ts. */
import { z } from 'zod';
import { registerId } from '../../customers/register/schema.ts';
import { rule } from '../../input/rule.ts';
import { isAnnualDay, timeOf } from './dates.ts';
import { existingDate } from './holiday-set/schema.ts';
import { holidaySets, weekdays } from './rules.ts';
import { isTimeZone } from './zone.ts';

const name = z.string().trim().min(1).max(200);
const names = { name: name.optional(), nameZh: name.optional() };

const time = z.string(rule('input.timeQuoted')).regex(/^([01]\d|2[0-3]):[0-5]\d(:[0-5]\d)?$|^24:00$/, {
  ...rule('calendar.timeFormat'),
  abort: true,
});

export const window = z
  .tuple([time, time], rule('calendar.windowFormat'))
  .refine(([from, to]) => timeOf(from) < timeOf(to), {
    params: { code: 'order' },
    ...rule('calendar.windowOrder'),
  });

const windows = z.array(window, rule('calendar.windowList')).max(48);
const someWindows = windows.min(1, rule('calendar.specialWindows'));

const annualDay = z
  .string(rule('calendar.monthDay'))
  .refine(isAnnualDay, { params: { code: 'date' }, ...rule('calendar.monthDay') });

export const calendarFile = z.strictObject({
  id: registerId,
  name,
  nameZh: name.optional(),
  tz: z.string().refine(isTimeZone, {
    params: { code: 'unknown' },
    ...rule('input.timeZone'),
  }),
  week: z.partialRecord(z.enum(weekdays), windows).default({}),
  holidays: z
    .array(z.union([existingDate, z.strictObject({ date: existingDate, ...names })]))
    .max(5000)
    .default([]),
  annualHolidays: z
    .array(z.union([annualDay, z.strictObject({ day: annualDay, ...names })]))
    .max(366)
    .default([]),
  specialDays: z
    .array(
      z.strictObject({
        date: existingDate,
        windows: someWindows,
        kind: z.enum(['special', 'make-up']).default('special'),
        ...names,
      }),
    )
    .max(5000)
    .default([]),
  breaks: z
    .array(z.strictObject({ date: existingDate, windows: windows.min(1, rule('calendar.excludedWindows')) }))
    .max(5000)
    .default([]),
  /** Legal holidays by notice; make-up days get `makeUp`, or the hours of a Monday. */
  holidaySets: z
    .array(
      z.strictObject({
        set: z.enum(holidaySets),
        makeUp: windows.min(1, rule('calendar.makeUpHours')).optional(),
      }),
    )
    .max(holidaySets.length)
    .default([]),
});
export type CalendarFile = z.infer<typeof calendarFile>;
