import { refileBody } from '@perennial/domain/desk/ticket/schema';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { refileTicket } from '../actions/refile.ts';
import { findTicket } from './find.ts';
import { ticketSchema } from './responses.ts';
import { readerOf } from './views/reader.ts';
import { ticketView } from './views/ticket.ts';

export const refileRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/tickets/:no/refile',
    permission: 'command:cancel',
    summary: 'Cancel a ticket of the wrong customer, and open it again for the right one',
    description: 'Returns the new ticket. If the request times out, repeat it.',
    tag: 'Ticket commands',
    body: refileBody,
    response: ticketSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { record: old } = await findTicket(deps.store, scope, c.req.param('no'));
      const ticket = await refileTicket({ deps, scope, old, body: await readBody() });
      return respond(ticketView(ticket, scope, await readerOf(deps, scope, [ticket]), deps.urls));
    },
  });
};
