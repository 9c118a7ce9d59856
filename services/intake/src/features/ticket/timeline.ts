import type { TicketEvent } from '@perennial/domain/audit/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { readQuery } from '@perennial/service-kit/body';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Store } from '@perennial/store/ports';
import { z } from 'zod';
import type { Routes } from '../../deps.ts';
import { findTicket } from './find.ts';
import { timelineEventSchema } from './responses.ts';
import { eventView } from './views/ticket.ts';

const query = z.strictObject({
  limit: z.coerce.number().int().min(1).max(500).default(200),
  cursor: z.string().max(200).optional(),
});

/** A customer reads no register of the vendor's people, but is told who works on the ticket. */
const namesOf = async (
  { registers }: Pick<Store, 'registers'>,
  { tenant, requestId }: Scope,
  events: readonly TicketEvent[],
): Promise<Map<string, string>> => {
  const ids = [...new Set(events.map(({ actor }) => actor.id))];
  const people = await Promise.all(
    ids.map((id) => registers.get({ tenant, requestId, actor: systemActor }, 'people', id)),
  );
  return new Map(people.flatMap((one) => (one ? [[one.id, one.name]] : [])));
};

export const timelineRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/timeline',
    permission: 'ticket.read',
    summary: 'Get a ticket’s timeline, oldest first',
    description: 'Customers see only public events.',
    tag: 'Tickets',
    query,
    response: page(timelineEventSchema),
    handle: async (c) => {
      const { scope } = c.var;
      const { record } = await findTicket(store, scope, c.req.param('no'));
      const { items, nextCursor } = await store.tickets.timeline(scope, record.no, readQuery(c, query));
      const { timeZone } = record.context;
      const names = await namesOf(store, scope, items);
      return c.json({
        items: items.map((e) => eventView(e, timeZone, names.get(e.actor.id))),
        ...(nextCursor ? { nextCursor } : {}),
      });
    },
  });
};
