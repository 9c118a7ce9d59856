import { holidayCoverage } from '@perennial/domain/contracts/calendar/coverage';
import { icalendarOf } from '@perennial/domain/contracts/calendar/icalendar';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findCalendar } from './find.ts';
import { calendarDetailSchema, calendarSchema } from './responses.ts';

const version = z.coerce.number().int().positive();
const showQuery = z.strictObject({ version: version.optional() });
const icsQuery = z.strictObject({
  year: z.coerce.number().int().min(1900).max(2199).optional(),
  version: version.optional(),
  locale: z.enum(['en', 'zh-CN']).default('zh-CN'),
});
const tag = 'Calendars';

export const readCalendarRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/calendars',
    permission: 'calendar.read',
    summary: 'List business calendars',
    description: 'The newest version of each, and when its holiday data ends.',
    tag,
    response: list(calendarSchema),
    handle: async (c, { respond }) => {
      const calendars = await store.calendars.list(c.var.scope);
      const items = calendars.map((calendar) => {
        const { spec, ...rest } = calendar;
        return { ...rest, tz: spec.tz, holidayData: holidayCoverage(calendar, now()) };
      });
      return respond({ items });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/calendars/:id',
    record: 'calendar/:id',
    permission: 'calendar.read',
    summary: 'Get a calendar with its hours and dates',
    tag,
    query: showQuery,
    response: calendarDetailSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const calendar = await findCalendar(store, scope, c.req.param('id'), readQuery().version);
      return respond({ ...calendar, tz: calendar.spec.tz, holidayData: holidayCoverage(calendar, now()) });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/calendars/:id/ics',
    permission: 'calendar.read',
    summary: 'Export a year’s holidays and special dates as iCalendar',
    description: 'Default: the current year.',
    tag,
    query: icsQuery,
    statuses: { 200: 'The iCalendar file' },
    response: 'text/calendar',
    handle: async (c, { readQuery }) => {
      const { scope } = c.var;
      const { version, locale, year = new Date(now()).getUTCFullYear() } = readQuery();
      const calendar = await findCalendar(store, scope, c.req.param('id'), version);
      return c.body(icalendarOf(calendar, { year, stamp: now(), locale }), 200, {
        'Content-Type': 'text/calendar; charset=utf-8',
        'Content-Disposition': `attachment; filename="${calendar.id}-${year}.ics"`,
      });
    },
  });
};
