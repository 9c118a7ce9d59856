import type { Client } from '@perennial/client/client';
import { type Check, outcomeOf } from '../context.ts';
import { addKey, cancelTicket, customer, neighbourOf, openTicket, otherCustomer } from '../scratch.ts';

export const checkIsolation: Check<'isolation'> = async (context, observe) => {
  const own = await addKey(context, 'customer', customer);
  const other = await addKey(context, 'customer', otherCustomer);
  const neighbour = await addKey({ ...context, tenant: neighbourOf(context.tenant) }, 'lead');
  const { no } = await openTicket(own.api);
  const read = (api: Client): Promise<string> => outcomeOf(api.get('/v1/tickets/{no}', { params: { no } }));
  observe('own', await read(own.api), no);
  observe('otherCustomer', await read(other.api));
  const byNeighbour = await read(neighbour.api);
  observe('otherVendor', byNeighbour);
  const lists = await Promise.all([other, neighbour].map(({ api }) => api.get('/v1/tickets')));
  observe('lists', lists.flatMap(({ items }) => items).length);
  // Without isolation, this could cancel a real vendor's ticket of the same number.
  if (byNeighbour !== 'accepted') observe('change', await outcomeOf(cancelTicket(neighbour.api, no)));
};
