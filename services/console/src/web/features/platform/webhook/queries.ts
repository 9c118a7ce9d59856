/** Webhooks are rows of a register. */
import type { RegisterRow } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';

export type Webhook = Extract<RegisterRow, { url: string }>;

export const webhooksQuery = queryOptions({
  queryKey: ['admin', 'webhooks'],
  queryFn: async ({ signal }) => {
    const items = await fetchAllPages((page) =>
      api.get('/v1/registers/{name}', {
        params: { name: 'webhooks' },
        query: { limit: 200, ...page },
        signal,
      }),
    );
    return { items: items.filter((row): row is Webhook => 'url' in row) };
  },
});
