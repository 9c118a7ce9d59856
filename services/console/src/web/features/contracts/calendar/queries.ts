/** Business calendars, their import, and its effect on the due times of open tickets. */
import type { CalendarResult, HolidayResult, Query } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api, reasonHeader } from '../../../api/client.ts';

export type ImportResult = CalendarResult & Partial<Pick<HolidayResult, 'ignored'>>;

export const calendarsQuery = queryOptions({
  queryKey: ['admin', 'calendars', 'list'],
  queryFn: ({ signal }) => api.get('/v1/calendars', { signal }),
});

export const impactQuery = (id: string) =>
  queryOptions({
    queryKey: ['admin', 'calendars', id, 'impact'],
    queryFn: ({ signal }) => api.get('/v1/calendars/{id}/impact', { params: { id }, signal }),
  });

/** `of`: whether the file holds one year's holidays or the entire calendar. */
export type CalendarImport = {
  id: string;
  of: 'holidays' | 'calendar';
  file: File;
  options: Query<'post', '/v1/calendars/{id}/holidays'>;
};

/** Without a reason it is a dry run. */
export const importCalendar = (
  { id, of, file, options }: CalendarImport,
  reason?: string,
): Promise<ImportResult> => {
  const request = (type: string) => ({
    query: { ...options, dryRun: `${reason === undefined}` },
    body: file,
    // The file was not made from a stored version.
    ifMatch: undefined,
    headers: { 'Content-Type': type, ...reasonHeader(reason) },
  });
  return of === 'holidays'
    ? api.post('/v1/calendars/{id}/holidays', { params: { id }, ...request('application/octet-stream') })
    : api.post(
        '/v1/calendars',
        request(/\.json$/i.test(file.name) ? 'application/json' : 'application/yaml'),
      );
};
