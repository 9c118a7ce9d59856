import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { asOfQuery, clocksAt } from './clocks-as-of.ts';
import { findTicket } from './find.ts';
import { ticketClocksSchema } from './responses.ts';
import { clockDetail } from './views/ticket.ts';

const query = z.strictObject({ asOf: asOfQuery });

export const clocksRoute: Routes = (app, deps) => {
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/clocks',
    permission: 'ticket.read',
    summary: 'Get a ticket’s SLA clocks',
    description: 'With pauses, warnings and revisions. `asOf` shows them as they were known at that time.',
    tag: 'Tickets',
    query,
    response: ticketClocksSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { record } = await findTicket(deps.store, scope, c.req.param('no'));
      const { asOf } = readQuery();
      const { at, clocks, calendars } = await clocksAt(deps, scope, record, asOf);
      const iso = isoIn(record.context.timeZone);
      return respond({
        ...(asOf === undefined ? {} : { asOf: iso(at) }),
        items: clocks.map((clock) => clockDetail(clock, { now: at, calendars, iso })),
      });
    },
  });
};
