import type { SearchHit } from '@perennial/client/client';
import type { SearchKind } from '@perennial/domain/platform/search/rules';
import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';

type Asked = { q: string; kind?: SearchKind | undefined; limit: number };

export const searchQuery = (query: Asked) =>
  queryOptions({
    queryKey: ['search', query],
    queryFn: ({ signal }) => api.get('/v1/search', { query, signal }),
    enabled: query.q !== '',
    placeholderData: keepPreviousData,
    staleTime: 0,
    refetchOnWindowFocus: false,
  });

export const pathOfHit = ({ kind, no }: SearchHit): string =>
  `/${kind === 'ticket' ? 'tickets' : 'knowledge'}/${encodeURIComponent(no)}`;
