/** Business calendars, and what a new version of one does to open tickets before and after it holds. */

import type { appliedView, dryView } from '@perennial/intake/features/calendar/answer';
import type { impactView } from '@perennial/intake/features/run/view';
import { queryOptions } from '@tanstack/react-query';
import { ask } from '../../api/http.ts';

export type Impact = ReturnType<typeof impactView>;
export type Planned = ReturnType<typeof dryView> & { ignored?: { message: string; zh: string }[] };
export type Applied = ReturnType<typeof appliedView>;

const path = (id: string): string => `/v1/calendars/${encodeURIComponent(id)}`;

export const impactQuery = (id: string) =>
  queryOptions({
    queryKey: ['admin', 'calendars', id, 'impact'],
    queryFn: ({ signal }) => ask<Impact>('GET', `${path(id)}/impact`, { signal }),
  });

/** `holidays`: a year's notice for the calendar; `calendar`: its whole file. `options` are query parameters. */
export type CalendarImport = {
  id: string;
  of: 'holidays' | 'calendar';
  file: File;
  options: Record<string, string>;
};

const send = <T>({ id, of, file, options }: CalendarImport, dryRun: boolean, reason?: string): Promise<T> => {
  const document = /\.json$/i.test(file.name) ? 'application/json' : 'application/yaml';
  const [at, type] =
    of === 'holidays' ? [`${path(id)}/holidays`, 'application/octet-stream'] : ['/v1/calendars', document];
  return ask<T>('POST', `${at}?${new URLSearchParams({ ...options, dryRun: `${dryRun}` })}`, {
    file: { content: file, type },
    ...(reason === undefined ? {} : { reason }),
  });
};

/** Returns what would change, and stores nothing. */
export const planImport = (given: CalendarImport): Promise<Planned> => send(given, true);
export const applyImport = (given: CalendarImport, reason: string): Promise<Applied> =>
  send(given, false, reason);
