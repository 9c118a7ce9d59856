import { clockStates } from '@perennial/domain/contracts/sla/rules';
import { registerId } from '@perennial/domain/customers/register/schema';
import { fieldFilter, requestTypeNumber } from '@perennial/domain/desk/request-type/schema';
import { placeFilter } from '@perennial/domain/desk/ticket/context/schema';
import { levels, ticketStates } from '@perennial/domain/desk/ticket/rules';
import { assigneeFilter, tag } from '@perennial/domain/desk/ticket/schema';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { ticketSchema } from './responses.ts';
import { readerOf } from './views/reader.ts';
import { ticketView } from './views/ticket.ts';

/** One value, or several with commas between. */
const anyOf = <const T extends readonly [string, ...string[]]>(values: T) =>
  z
    .string()
    .transform((text) => text.split(','))
    .pipe(z.array(z.enum(values)).min(1));

export const ticketFilters = z.strictObject({
  state: anyOf(ticketStates).optional(),
  level: anyOf(levels).optional(),
  customer: registerId.optional(),
  site: placeFilter.optional(),
  module: placeFilter.optional(),
  assignee: assigneeFilter.optional(),
  requester: z.email().max(254).optional().describe('The requester’s email address'),
  tag: tag.optional(),
  requestType: requestTypeNumber.optional(),
  field: fieldFilter.optional(),
  majorIncident: z.string().min(1).max(40).optional(),
  sla: z.enum(clockStates).optional(),
});

const query = ticketFilters.extend({
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(200).optional(),
});

export const listRoute: Routes = (app, { store, now, urls }) => {
  route(app, {
    method: 'get',
    path: '/v1/tickets',
    permission: 'ticket.read',
    summary: 'List tickets, newest first',
    tag: 'Tickets',
    query,
    response: page(ticketSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { items, nextCursor } = await store.tickets.list(scope, readQuery());
      const reader = await readerOf({ store, now }, scope, items);
      return respond({
        items: items.map((r) => ticketView(r, scope, reader, urls)),
        ...(nextCursor ? { nextCursor } : {}),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/ticket-tags',
    permission: 'ticket.read',
    summary: 'List the tags of tickets that are not archived',
    description: 'Customers see none.',
    tag: 'Tickets',
    response: z.object({ items: z.array(z.string()) }),
    handle: async (c, { respond }) => respond({ items: await store.tickets.tags(c.var.scope) }),
  });
};
