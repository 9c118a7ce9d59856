/** What people write about windows and freezes. */
import { z } from 'zod';
import { dayOf } from '../../contracts/calendar/dates.ts';
import { weekdays } from '../../contracts/calendar/rules.ts';
import { registerId } from '../../customers/register/id.ts';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';

const wallTime = z
  .string(rule('input.timeQuoted'))
  .regex(/^([01]\d|2[0-3]):[0-5]\d$|^24:00$/, rule('input.timeOfDay'));
const instant = z.iso.datetime({
  offset: true,
  ...rule('input.timestamp'),
});

export const weeklyWindow = closed({
  days: z.array(z.enum(weekdays)).min(1, rule('freeze.daysRequired')).max(7),
  from: wallTime,
  to: wallTime,
});

export const singleWindow = closed({ from: instant, to: instant }).refine(
  ({ from, to }) => Date.parse(from) < Date.parse(to),
  { path: ['to'], params: { code: 'order' }, ...rule('input.afterFrom', { from: 'from' }) },
);

export const maintenance = closed({
  weekly: z.array(weeklyWindow).max(50).default([]),
  extra: z.array(singleWindow).max(200).default([]),
}).refine(({ weekly, extra }) => weekly.length + extra.length > 0, {
  params: { code: 'empty' },
  ...rule('freeze.windowRequired'),
});

const isDate = (text: string): boolean => dayOf(text) !== undefined;

const dateOrInstant = z
  .string(rule('freeze.dateOrTime'))
  .refine((text) => isDate(text) || instant.safeParse(text).success, {
    params: { code: 'date' },
    ...rule('freeze.dateOrTime'),
  });

const span = closed({ kind: z.literal('span'), from: dateOrInstant, to: dateOrInstant })
  .refine(({ from, to }) => isDate(from) === isDate(to), {
    path: ['to'],
    params: { code: 'form' },
    ...rule('freeze.sameKind'),
  })
  .refine(
    ({ from, to }) =>
      isDate(from) !== isDate(to) || (isDate(from) ? from <= to : Date.parse(from) < Date.parse(to)),
    { path: ['to'], params: { code: 'order' }, ...rule('input.notBeforeFrom') },
  );

const workingDays = z.int().min(0).max(20);

const monthEnd = closed({
  kind: z.literal('month-end'),
  calendar: registerId,
  before: workingDays.default(0),
  after: workingDays.default(0),
}).refine(({ before, after }) => before + after > 0, {
  path: ['before'],
  params: { code: 'empty' },
  ...rule('freeze.monthEnd'),
});

const holidays = closed({
  kind: z.literal('holidays'),
  calendar: registerId,
  minDays: z.int().min(1).max(60).default(1),
  before: workingDays.default(0),
  after: workingDays.default(0),
});

const name = z.string().trim().min(1).max(200);

export const freezeRow = closed({
  id: registerId,
  name: closed({ zh: name, en: name }),
  customer: registerId.optional(),
  site: registerId.optional(),
  when: z.discriminatedUnion('kind', [span, monthEnd, holidays]),
  emergency: z.boolean().optional(),
});
