import type { SearchHit } from '@perennial/client/client';
import type { SearchKind } from '@perennial/domain/search/schema';
import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import { api } from '../../api/client.ts';

/** `preview`: the user is still typing, so that an empty result is not recorded as a search that found nothing. */
type Asked = { q: string; kind?: SearchKind | undefined; limit: number; preview?: true };

export const searchQuery = ({ preview, ...query }: Asked) =>
  queryOptions({
    queryKey: ['search', query, preview],
    queryFn: ({ signal }) =>
      api.get('/v1/search', { query, signal, headers: preview ? { 'X-Search-Preview': '1' } : {} }),
    enabled: query.q !== '',
    placeholderData: keepPreviousData,
    staleTime: 0,
    refetchOnWindowFocus: false,
  });

export const pathOfHit = ({ kind, no }: SearchHit): string =>
  `/${kind === 'ticket' ? 'tickets' : 'knowledge'}/${encodeURIComponent(no)}`;
