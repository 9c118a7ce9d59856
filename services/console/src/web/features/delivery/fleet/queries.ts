/** Installed and planned versions, and maintenance windows. */
import type { FleetSite, SiteWindows } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';

export type { FleetSite, SiteWindows };

export const fleetQuery = queryOptions({
  queryKey: ['fleet'],
  queryFn: ({ signal }) =>
    fetchAllPages((page) => api.get('/v1/fleet', { query: { limit: 500, ...page }, signal })),
});

export const windowsQuery = (id: string, days: number) =>
  queryOptions({
    queryKey: ['windows', id, days],
    queryFn: ({ signal }) => api.get('/v1/sites/{id}/windows', { params: { id }, query: { days }, signal }),
  });
