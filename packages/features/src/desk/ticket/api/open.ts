import { isAgent } from '@perennial/domain/desk/ticket/access';
import { openTicket as openTicketBody } from '@perennial/domain/desk/ticket/schema';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { requestKeyDays } from '@perennial/store/core/expiry';
import type { Routes } from '../../../api-deps.ts';
import { ticketEntitlementView } from '../../../contracts/entitlement/api/index.ts';
import { reviewWords } from '../../inbound/actions/review.ts';
import { openTicket } from '../actions/open-ticket.ts';
import { ticketDetailSchema } from './responses.ts';
import { readerOf } from './views/reader.ts';
import { ticketView } from './views/ticket.ts';

/** A start older than this is not on its way any more: the caller is told that the workflow starts later. */
const promptMs = 5_000;

export const openRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/tickets',
    permission: 'ticket.open',
    summary: 'Open a ticket',
    description: `An Idempotency-Key makes a retry safe for ${requestKeyDays} days.`,
    tag: 'Tickets',
    body: openTicketBody,
    keyed: true,
    statuses: { 201: 'The ticket', 202: 'The ticket. Its workflow starts later' },
    response: ticketDetailSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      const key = idempotencyKey(c);
      const body = await readBody();
      const { record, entitlement } = await openTicket(deps, scope, body, receivedAt, key);
      // An agent who states the impact has judged the words.
      if (!isAgent(scope) || body.unknown?.includes('impact'))
        await reviewWords(deps, scope, record, {
          id: undefined,
          text: `${body.title}\n${body.description}`,
          receivedAt,
        });
      const late = await deps.store.starts.waitingSince(deps.now() - promptMs);
      c.header('Location', `/v1/tickets/${record.no}`);
      const view = ticketView(record, scope, await readerOf(deps, scope, [record]), deps.urls);
      return respond(
        { ...view, ...(entitlement ? { entitlement: ticketEntitlementView(entitlement) } : {}) },
        late ? 202 : 201,
      );
    },
  });
};
