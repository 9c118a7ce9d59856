import { weekdays } from '@perennial/domain/contracts/calendar/rules';
import {
  deadlineChangeSchema,
  impactTotalsSchema,
  versionRefSchema,
} from '@perennial/feature-kit/http/schemas';
import { messageFields, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const calendarSchema = model('Calendar', {
  id: z.string(),
  name: z.string(),
  tz: z.string(),
  holidayData: z
    .object({ endsOn: z.string(), missingYear: z.number(), daysLeft: z.number(), expiring: z.boolean() })
    .optional(),
  nameZh: z.string().optional(),
  version: z.number(),
  sources: z.array(z.object({ set: z.literal('cn'), year: z.number(), version: z.number() })),
});

export const calendarDetailSchema = model('CalendarDetail', {
  ...calendarSchema.shape,
  spec: z.object({
    tz: z.string(),
    week: z.partialRecord(z.enum(weekdays), z.array(z.array(z.string()))),
    holidays: z.array(
      z.object({ name: z.string().optional(), nameZh: z.string().optional(), date: z.string() }),
    ),
    annualHolidays: z.array(
      z.object({ name: z.string().optional(), nameZh: z.string().optional(), day: z.string() }),
    ),
    specialDays: z.array(
      z.object({
        name: z.string().optional(),
        kind: z.enum(['special', 'make-up']),
        nameZh: z.string().optional(),
        date: z.string(),
        windows: z.array(z.array(z.string())),
      }),
    ),
    breaks: z.array(z.object({ date: z.string(), windows: z.array(z.array(z.string())) })),
  }),
});

export const calendarDateSchema = model('CalendarDate', {
  name: z.string().optional(),
  kind: z.enum(['holiday', 'special', 'make-up']),
  nameZh: z.string().optional(),
  date: z.string(),
});

export const calendarResultSchema = model('CalendarResult', {
  items: z.array(deadlineChangeSchema).optional(),
  totals: impactTotalsSchema.optional(),
  added: z.array(calendarDateSchema).optional(),
  removed: z.array(calendarDateSchema).optional(),
  calendar: versionRefSchema,
  created: z.boolean(),
  contracts: z.array(versionRefSchema),
  run: z.object({ id: z.string(), total: z.number() }).optional(),
});

export const holidayResultSchema = model('HolidayResult', {
  ...calendarResultSchema.shape,
  ignored: z.array(z.object({ message: z.string(), ...messageFields, code: z.string() })),
});
