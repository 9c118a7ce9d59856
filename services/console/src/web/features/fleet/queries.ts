/** What is installed where, what should be, and what customers were told of changes to come. */
import type { SiteVersion } from '@perennial/domain/fleet/rules';
import type { noticeView } from '@perennial/intake/features/change-notice/view';
import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { ask, askAll } from '../../api/http.ts';

export type FleetVersion = SiteVersion & {
  site: string;
  name: string;
  customer: string;
  ring?: string;
  /** Of the difference, where there is one. */
  ticket?: string;
};
export type Notice = ReturnType<typeof noticeView>;

export const fleetQuery = queryOptions({
  queryKey: ['fleet'],
  queryFn: ({ signal }) => askAll<FleetVersion>('/v1/fleet?limit=500', signal),
});

type Span = { from: string; to: string };
export type Windows = {
  timeZone: string;
  windows: Span[];
  freezes: (Span & { freeze: string; name?: { zh: string; en: string } })[];
};

export const windowsQuery = (site: string, days: number) =>
  queryOptions({
    queryKey: ['windows', site, days],
    queryFn: ({ signal }) =>
      ask<Windows>('GET', `/v1/sites/${encodeURIComponent(site)}/windows?days=${days}`, { signal }),
  });

/** What was changed at a site, as its people have noted it. */
export const siteChangesQuery = (site: string) =>
  queryOptions({
    queryKey: ['site-changes', site],
    queryFn: ({ signal }) =>
      ask<{ items: { id: string; what: string; at: string }[] }>(
        'GET',
        `/v1/registers/changes?limit=100&site=${encodeURIComponent(site)}`,
        { signal },
      ),
  });

export const noticesQuery = queryOptions({
  queryKey: ['change-notices'],
  queryFn: ({ signal }) => ask<{ items: Notice[] }>('GET', '/v1/change-notices?limit=100', { signal }),
});

export const useAcknowledge = (no: string) => {
  const client = useQueryClient();
  return async (body: object, key: string): Promise<Notice> => {
    const at = `/v1/change-notices/${encodeURIComponent(no)}/acknowledge`;
    const after = await ask<Notice>('POST', at, { body, key });
    await client.invalidateQueries({ queryKey: noticesQuery.queryKey });
    return after;
  };
};
