/** Queries and commands of service credits. */
import type { Credit, CreditDetail } from '@perennial/client/client';
import type { CreditCommandName } from '@perennial/domain/contracts/credit/rules';
import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { api, postDynamicForm } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';

export type { Credit, CreditDetail };

export const creditsQuery = (contract: string) =>
  queryOptions({
    queryKey: ['credits', contract],
    queryFn: ({ signal }) =>
      fetchAllPages((page) => api.get('/v1/credits', { query: { contract, limit: 200, ...page }, signal })),
  });

export const creditQuery = (id: string) =>
  queryOptions({
    queryKey: ['credit', id],
    queryFn: ({ signal }) => api.get('/v1/credits/{id}', { params: { id }, signal }),
  });

export const useCreditCommand = (id: string) => {
  const client = useQueryClient();
  return async (name: CreditCommandName, body: object, idempotencyKey: string): Promise<void> => {
    client.setQueryData(
      creditQuery(id).queryKey,
      await postDynamicForm(`/v1/credits/{id}/${name}`, { params: { id }, body, idempotencyKey }),
    );
    await client.invalidateQueries({ queryKey: ['credits'] });
  };
};
