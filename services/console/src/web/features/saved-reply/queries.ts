import { queryOptions } from '@tanstack/react-query';
import { api, fetchAllPages } from '../../api/client.ts';

export const savedRepliesQuery = queryOptions({
  queryKey: ['saved-replies', 'all'],
  queryFn: ({ signal }) =>
    fetchAllPages((page) => api.get('/v1/saved-replies', { query: { limit: 200, ...page }, signal })),
});
