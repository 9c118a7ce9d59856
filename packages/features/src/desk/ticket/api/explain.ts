import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import { invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { asOfQuery, clocksAt } from './clocks-as-of.ts';
import { findTicket } from './find.ts';
import { ticketExplanationSchema } from './responses.ts';
import { explainView } from './views/explain.ts';

const query = z.strictObject({ clock: z.string().max(60).optional(), asOf: asOfQuery });

/** @throws DomainError `request.invalid` naming `/clock` and the clocks there are. */
const named = (clocks: Clock[], name: string | undefined): Clock[] => {
  if (name === undefined) return clocks;
  const found = clocks.filter((clock) => clock.name === name);
  if (found.length > 0) return found;
  const message = msg('ticket.noSuchClock', {
    name,
    clocks: clocks.length > 0 ? clocks.map((c) => c.name) : msg('list.none'),
  });
  throw invalidField('/clock', 'unknown', message);
};

export const explainRoute: Routes = (app, deps) => {
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/explain',
    permission: 'ticket.read',
    summary: 'Explain a ticket’s deadlines',
    description: 'Lists each clock’s counted, paused and closed intervals.',
    tag: 'Tickets',
    query,
    response: ticketExplanationSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { record } = await findTicket(deps.store, scope, c.req.param('no'));
      const { clock, asOf } = readQuery();
      const { at, clocks, calendars } = await clocksAt(deps, scope, record, asOf);
      const iso = isoIn(record.context.timeZone);
      const reader = { now: at, calendars, iso };
      return respond({
        ticket: record.no,
        asOf: iso(at),
        clocks: named(clocks, clock).map((one) => explainView(one, reader)),
      });
    },
  });
};
