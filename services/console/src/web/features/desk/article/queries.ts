import type { Input, Result } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { usePagedList } from '../../../api/paging.ts';

export type Article = Result<'get', '/v1/articles/{no}'>;
export type Summary = Result<'get', '/v1/articles'>['items'][number];
export type Editorial = NonNullable<Article['editorial']>;
export type Revision = Editorial['latest'];
export type Content = Revision['content'];
export type Filter = NonNullable<Input<'get', '/v1/articles'>['query']>;

/** Invalidating this key refreshes everything about articles. */
export const articlesKey = ['articles'] as const;

export const useArticles = (filter: Filter) =>
  usePagedList({
    queryKey: [...articlesKey, 'list', filter],
    fetchPage: (position, signal) => api.get('/v1/articles', { query: { ...filter, ...position }, signal }),
    keepsRows: true,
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
