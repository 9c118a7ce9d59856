import type { CustomerPerson } from '@perennial/client/client';
import { useQuery } from '@tanstack/react-query';
import { api } from './client.ts';
import { useMe } from './me.ts';

/** Stays without data for a customer's user, and until a customer is given. */
export const useCustomerPeople = (id = '') =>
  useQuery({
    queryKey: ['customers', 'people', id],
    queryFn: async ({ signal }) =>
      (await api.get('/v1/customers/{id}/people', { params: { id }, signal })).items,
    enabled: useMe().can('customer.read') && id !== '',
    staleTime: 0,
  });

/** With the addresses, which tell namesakes apart. */
export const personLabel = ({ name, email, phone }: CustomerPerson): string =>
  [name, email, phone].filter(Boolean).join(' · ');
