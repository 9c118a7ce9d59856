import { existingDate } from '@perennial/domain/contracts/calendar/holiday-set/schema';
import { holidaySets } from '@perennial/domain/contracts/calendar/rules';
import type { CalendarFile } from '@perennial/domain/contracts/calendar/schema';
import { DomainError } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { webUrl } from '@perennial/domain/input/web-url';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { readReason } from '@perennial/service-kit/reason';
import { route } from '@perennial/service-kit/route';
import { fileOptions } from '@perennial/tabular/read-table';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { amendCalendar, knownYears, planCalendar } from '../actions/amend-calendar.ts';
import { appliedView, changeQuery, dryView } from './answer.ts';
import { findCalendar } from './find.ts';
import { nextYears } from './holidays/next-years.ts';
import { readHolidayFile } from './holidays/read.ts';
import { holidayResultSchema } from './responses.ts';

const text = z.string().trim().min(1).max(200);
const query = z
  .strictObject({
    ...changeQuery,
    ...fileOptions,
    add: z.stringbool().default(false).describe("Add the file's dates to those of its year"),
    replace: z.stringbool().default(false).describe('Replace the year even if it loses most of its dates'),
    set: z.enum(holidaySets).optional(),
    year: z.coerce.number().int().min(1900).max(2199).optional(),
    /** Where the notice comes from; by default who imported it and when. */
    title: text.optional(),
    issuer: text.max(100).optional(),
    date: existingDate.optional(),
    number: text.max(60).optional(),
    url: webUrl.optional(),
  })
  .refine(({ add, replace }) => !(add && replace), { path: ['add'], ...rule('holidays.addOrReplace') });

const takes = /^(text\/|application\/(([a-z.+-]+\+)?json|octet-stream|vnd\.(ms-excel|openxmlformats)))/i;

const setIn = (
  file: CalendarFile | undefined,
  id: string,
  asked: (typeof holidaySets)[number] | undefined,
) => {
  const sets = file?.holidaySets.map((one) => one.set) ?? [];
  const set = asked ?? sets[0];
  if (file && set !== undefined && sets.includes(set)) return { file, set };
  const message = msg('holidays.noSet', { id, set: holidaySets[0] });
  throw invalid([{ path: '/set', code: 'unknown', ...message }]);
};

export const importHolidaysRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/calendars/:id/holidays',
    record: 'holidays/*',
    permission: 'calendar.write',
    summary: 'Import a year’s holidays',
    description:
      'From CSV, Excel, JSON or iCalendar. Responds like POST /v1/calendars, and lists `ignored` entries.',
    tag: 'Calendars',
    body: z.string(),
    bodyType: 'text/csv',
    query,
    reason: 'if changed',
    statuses: { 201: 'A new version', 200: 'No changes, or a dry run' },
    response: holidayResultSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope, receivedAt: now } = c.var;
      const { dryRun, set: asked, add, replace, title, issuer, date, number, url, ...options } = readQuery();
      const reason = readReason(c);
      const type = c.req.header('Content-Type') ?? 'text/csv';
      if (!takes.test(type))
        throw new DomainError('request.unsupportedMedia', msg('holidays.contentType', { type }));
      const calendar = await findCalendar(store, scope, c.req.param('id'));
      const { file, set } = setIn(await store.calendars.file(scope, calendar.id), calendar.id, asked);
      const today = dateAt(calendar.spec.tz, now);
      const source = {
        title: title ?? `Imported on ${today}`,
        issuer: issuer ?? scope.actor.id,
        date: date ?? today,
        ...(number === undefined ? {} : { number }),
        ...(url === undefined ? {} : { url }),
      };
      const bytes = new Uint8Array(await c.req.arrayBuffer());
      const { ignored, ...read } = await readHolidayFile(bytes, { ...options, timeZone: calendar.spec.tz });
      const mode = add ? 'add' : replace ? 'replace' : undefined;
      const years = async () =>
        nextYears(await knownYears(store, scope, set), { ...read, set, source, mode });
      if (dryRun) {
        const plan = await planCalendar(store, scope, file, { now, holidays: await years() });
        return respond({ ...dryView(scope, plan), ignored });
      }
      const applied = await amendCalendar(store, scope, { file, years, reason, now });
      return respond({ ...appliedView(applied), ignored }, applied.isNew ? 201 : 200);
    },
  });
};
