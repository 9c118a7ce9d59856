import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findTicket } from './find.ts';
import { timelineEventSchema } from './responses.ts';
import { namesOf } from './views/names.ts';
import { eventView } from './views/ticket.ts';

const query = z.strictObject({
  limit: z.coerce.number().int().min(1).max(500).default(200),
  cursor: z.string().max(200).optional(),
});

export const timelineRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/timeline',
    permission: 'ticket.read',
    summary: 'Get a ticket’s timeline, oldest first',
    description: 'Customers see only public events, without staff’s reasons and notes.',
    tag: 'Tickets',
    query,
    response: page(timelineEventSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { record } = await findTicket(store, scope, c.req.param('no'));
      const { items, nextCursor } = await store.tickets.timeline(scope, record.no, readQuery());
      const { timeZone } = record.context;
      const names = await namesOf(
        store,
        scope,
        items.map(({ actor }) => actor.id),
      );
      return respond({
        items: items.map((e) => eventView(e, timeZone, names.get(e.actor.id))),
        ...(nextCursor ? { nextCursor } : {}),
      });
    },
  });
};
