/** A contract's entitlements and their usage. */
import type { Entitlements } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';

export type { Entitlements };

export const entitlementsQuery = (id: string) =>
  queryOptions({
    queryKey: ['contract', id, 'entitlements'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/entitlements', { params: { id }, signal }),
  });
