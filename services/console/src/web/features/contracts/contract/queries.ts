/** Queries of contracts. */
import type { Contract } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';

export type { Contract };

const query = { today: 'true' };

export const contractsQuery = queryOptions({
  queryKey: ['contracts'],
  queryFn: ({ signal }) => api.get('/v1/contracts', { query, signal }).then(({ items }) => items),
});

export const contractQuery = (id: string) =>
  queryOptions({
    queryKey: ['contract', id],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}', { params: { id }, query, signal }),
  });
