import type { Change } from '@perennial/client/client';
import { infiniteQueryOptions, queryOptions } from '@tanstack/react-query';
import { api } from '../../api/client.ts';

export const changesQuery = (state: Change['state'] | undefined) =>
  infiniteQueryOptions({
    queryKey: ['changes', 'list', state],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/v1/changes', { query: { state, cursor, limit: 200 }, signal }),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ nextCursor }) => nextCursor,
    select: ({ pages }) => ({ items: pages.flatMap(({ items }) => items) }),
  });

export const changeQuery = (no: string) =>
  queryOptions({
    queryKey: ['changes', 'one', no],
    queryFn: ({ signal }) => api.get('/v1/changes/{no}', { params: { no }, signal }),
    // Signatures arrive from other people.
    refetchInterval: ({ state }) => state.data?.state === 'approving' && 5_000,
  });
