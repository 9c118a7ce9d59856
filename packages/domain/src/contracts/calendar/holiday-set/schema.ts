/** A year's holiday set as data files hold it. What spans several fields is in check.ts. */
import { z } from 'zod';
import { rule } from '../../../input/rule.ts';
import { text } from '../../../input/text.ts';
import { webUrl } from '../../../input/web-url.ts';
import { dayOf } from '../dates.ts';
import { holidaySets } from '../rules.ts';

export const existingDate = z.string(rule('input.date')).refine((date) => dayOf(date) !== undefined, {
  params: { code: 'date' },
  ...rule('input.date'),
});

export const holidaySource = z.strictObject({
  title: text(200),
  issuer: text(100),
  date: existingDate,
  number: text(60).optional(),
  url: webUrl.optional(),
  note: text(300).optional(),
});

export const holidaySetYear = z.strictObject({
  set: z.enum(holidaySets),
  year: z.int().min(1900).max(2199),
  version: z.int().positive(),
  source: holidaySource,
  holidays: z
    .array(z.strictObject({ date: existingDate, name: text(100), nameZh: text(100) }))
    .min(1, rule('calendar.holidaysRequired'))
    .max(366),
  makeUpDays: z
    .array(z.strictObject({ date: existingDate, name: text(100).optional(), nameZh: text(100).optional() }))
    .max(366),
});
