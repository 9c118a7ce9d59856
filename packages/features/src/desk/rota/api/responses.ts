import { gapReasons } from '@perennial/domain/desk/rota/shifts';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

const period = { from: instant, to: instant, person: z.string().optional() };

const shiftSchema = model('OnCallShift', {
  ...period,
  override: z
    .object({ from: z.string(), to: z.string(), person: z.string() })
    .optional()
    .describe('The override that put the person on this shift'),
});

export const scheduleSchema = model('OnCallSchedule', {
  id: z.string(),
  name: z.string(),
  timeZone: z.string(),
  people: z.array(z.string()),
  shifts: z.array(shiftSchema).describe('In order; the first is the current one'),
  gaps: z.array(model('OnCallGap', { ...period, reason: z.enum(gapReasons) })),
});

export const feedSchema = model('OnCallFeed', {
  mine: z.string().describe("The path of the calendar with the caller's shifts"),
  all: z.string().describe("The path of the calendar with everybody's shifts"),
});
