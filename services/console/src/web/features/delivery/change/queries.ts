import type { Change } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { usePagedList } from '../../../api/paging.ts';

export const useChanges = (state: Change['state'] | undefined) =>
  usePagedList({
    queryKey: ['changes', 'list', state],
    fetchPage: (position, signal) =>
      api.get('/v1/changes', { query: { state, ...position, limit: 200 }, signal }),
  });

export const changeQuery = (no: string) =>
  queryOptions({
    queryKey: ['changes', 'one', no],
    queryFn: ({ signal }) => api.get('/v1/changes/{no}', { params: { no }, signal }),
    // Signatures arrive from other people.
    refetchInterval: ({ state }) => state.data?.state === 'approving' && 5_000,
  });
