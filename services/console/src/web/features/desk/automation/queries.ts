import { queryOptions } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';

export const savedRepliesQuery = queryOptions({
  queryKey: ['saved-replies', 'all'],
  queryFn: ({ signal }) =>
    fetchAllPages((page) => api.get('/v1/saved-replies', { query: { limit: 200, ...page }, signal })),
});

export const requestTypesQuery = queryOptions({
  queryKey: ['request-types'],
  queryFn: ({ signal }) => api.get('/v1/request-types', { signal }).then(({ items }) => items),
});

export const rulesQuery = queryOptions({
  queryKey: ['ticket-rules'],
  queryFn: ({ signal }) =>
    fetchAllPages((page) => api.get('/v1/ticket-rules', { query: { limit: 200, ...page }, signal })),
});
