import { checkCalendar } from '@perennial/domain/contracts/calendar/check';
import { calendarFile } from '@perennial/domain/contracts/calendar/schema';
import type { FieldFault } from '@perennial/domain/errors';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { readFileBody } from '@perennial/feature-kit/http/read-file';
import { invalid } from '@perennial/service-kit/problem';
import { readReason } from '@perennial/service-kit/reason';
import { route } from '@perennial/service-kit/route';
import { fileOptions } from '@perennial/tabular/read-table';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { amendCalendar, planCalendar } from '../actions/amend-calendar.ts';
import { appliedView, changeQuery, dryView } from './answer.ts';
import { calendarResultSchema } from './responses.ts';

const query = z.strictObject({
  ...changeQuery,
  encoding: fileOptions.encoding,
  dateOrder: fileOptions.dateOrder,
});

const calendarFaults = (value: unknown): FieldFault[] => {
  const checked = checkCalendar(value);
  return 'errors' in checked ? checked.errors : [];
};

export const applyCalendarRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/calendars',
    record: 'calendar/*',
    permission: 'calendar.write',
    summary: 'Apply a calendar (JSON or YAML)',
    description:
      'Creates a version if anything differs, and recalculates the open tickets of the contracts that use it. `dryRun=true` only shows the changes.',
    tag: 'Calendars',
    body: calendarFile,
    query,
    reason: 'if changed',
    statuses: { 201: 'A new version', 200: 'No changes, or a dry run' },
    response: calendarResultSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope, receivedAt: now } = c.var;
      const { dryRun, ...options } = readQuery();
      const reason = readReason(c);
      const { value, lineOf } = await readFileBody(c, { ...options, check: calendarFaults });
      const checked = checkCalendar(value);
      if ('errors' in checked) throw invalid(withLines(checked.errors, lineOf));
      const { file } = checked;
      if (dryRun) return respond(dryView(scope, await planCalendar(store, scope, file, { now })));
      const applied = await amendCalendar(store, scope, { file, reason, now });
      return respond(appliedView(applied), applied.isNew ? 201 : 200);
    },
  });
};
