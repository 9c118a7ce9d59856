import { queryOptions } from '@tanstack/react-query';
import { api, background } from '../../../api/client.ts';

export const setupQuery = queryOptions({
  queryKey: ['upgrade-setup'],
  queryFn: ({ signal }) => api.get('/v1/upgrade-setup', { signal, headers: background }),
  staleTime: 0,
});
