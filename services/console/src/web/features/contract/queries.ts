/** Contracts with what is left of them, and the credits that broken promises have earned. */
import type { Contract } from '@perennial/domain/contract/rules';
import type { CreditCommandName } from '@perennial/domain/credit/rules';
import type { creditDetail, creditView } from '@perennial/intake/features/credit/view';
import type { entitlementsView } from '@perennial/intake/features/entitlement/view';
import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { ask, askAll } from '../../api/http.ts';

export type { Contract };
export type Entitlements = ReturnType<typeof entitlementsView>;
export type Credit = ReturnType<typeof creditView>;
export type CreditDetail = ReturnType<typeof creditDetail>;

export const contractsQuery = queryOptions({
  queryKey: ['contracts'],
  queryFn: async ({ signal }) => (await ask<{ items: Contract[] }>('GET', '/v1/contracts', { signal })).items,
});

const path = (id: string): string => `/v1/contracts/${encodeURIComponent(id)}`;

export const contractQuery = (id: string) =>
  queryOptions({
    queryKey: ['contract', id],
    queryFn: ({ signal }) => ask<Contract>('GET', path(id), { signal }),
  });

export const entitlementsQuery = (id: string) =>
  queryOptions({
    queryKey: ['contract', id, 'entitlements'],
    queryFn: ({ signal }) => ask<Entitlements>('GET', `${path(id)}/entitlements`, { signal }),
  });

export const creditsQuery = (contract: string) =>
  queryOptions({
    queryKey: ['credits', contract],
    queryFn: ({ signal }) =>
      askAll<Credit>(`/v1/credits?contract=${encodeURIComponent(contract)}&limit=200`, signal),
  });

const creditPath = (id: string): string => `/v1/credits/${encodeURIComponent(id)}`;

export const creditQuery = (id: string) =>
  queryOptions({
    queryKey: ['credit', id],
    queryFn: ({ signal }) => ask<CreditDetail>('GET', creditPath(id), { signal }),
  });

export const useCreditCommand = (id: string) => {
  const client = useQueryClient();
  return async (name: CreditCommandName, body: object, key: string): Promise<CreditDetail> => {
    const after = await ask<CreditDetail>('POST', `${creditPath(id)}/${name}`, { body, key });
    client.setQueryData(creditQuery(id).queryKey, after);
    await client.invalidateQueries({ queryKey: ['credits'] });
    return after;
  };
};
