import type { Input, Result } from '@perennial/client/client';
import { infiniteQueryOptions, keepPreviousData, queryOptions } from '@tanstack/react-query';
import { api } from '../../api/client.ts';

export type Article = Result<'get', '/v1/articles/{no}'>;
export type Summary = Result<'get', '/v1/articles'>['items'][number];
export type Editorial = NonNullable<Article['editorial']>;
export type Revision = Editorial['latest'];
export type Content = Revision['content'];
export type Filter = NonNullable<Input<'get', '/v1/articles'>['query']>;

/** Invalidating this key refreshes everything about articles. */
export const articlesKey = ['articles'] as const;

export const articlesQuery = (filter: Filter) =>
  infiniteQueryOptions({
    queryKey: [...articlesKey, 'list', filter],
    queryFn: ({ signal, pageParam }) =>
      api.get('/v1/articles', { query: { ...filter, ...pageParam }, signal }),
    initialPageParam: {} as { cursor?: string },
    getNextPageParam: ({ nextCursor }) => (nextCursor === undefined ? undefined : { cursor: nextCursor }),
    placeholderData: keepPreviousData,
  });

export const articleQuery = (no: string) =>
  queryOptions({
    queryKey: [...articlesKey, 'one', no],
    queryFn: ({ signal }) => api.get('/v1/articles/{no}', { params: { no }, signal }),
  });

export const revisionsQuery = (no: string) =>
  queryOptions({
    queryKey: [...articlesKey, 'revisions', no],
    queryFn: ({ signal }) => api.get('/v1/articles/{no}/revisions', { params: { no }, signal }),
  });
