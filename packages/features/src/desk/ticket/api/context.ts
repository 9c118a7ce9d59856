/** Reads about tickets' context: the level that a new one would get, a site's changes, and how good the guesses were. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { firstClocks } from '@perennial/domain/contracts/sla/first-clocks';
import { registerId } from '@perennial/domain/customers/register/id';
import { type GuessOutcome, guessKinds, siteChangeKinds } from '@perennial/domain/desk/ticket/context/rules';
import { firstDeadline } from '@perennial/domain/desk/ticket/open';
import { impacts, levels, urgencies } from '@perennial/domain/desk/ticket/rules';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import { readsAnySite } from '@perennial/domain/platform/access/site-contact';
import { instant } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { placeOf } from '../actions/gather-context.ts';
import { hoursIn, termsAt } from '../actions/open-ticket.ts';
import { siteHistory } from '../queries/site-history.ts';
import { findTicket } from './find.ts';

const tag = 'Tickets';
const listedChanges = 20;

const guessRow = z.object({
  kind: z.enum(guessKinds),
  correctedByStaff: z.number(),
  correctedByRequester: z.number(),
  confirmed: z.number(),
  unchecked: z.number(),
});

export const contextRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/ticket-level',
    permission: 'ticket.open',
    summary: 'Get the level and first deadline of a ticket that would be opened now',
    description: 'The response is empty if no contract covers the site.',
    tag,
    query: z.strictObject({
      site: registerId,
      module: registerId,
      impact: z.enum(impacts),
      urgency: z.enum(urgencies),
    }),
    response: z.object({ level: z.enum(levels), clock: z.string(), dueAt: instant }).partial(),
    handle: async (c, { readQuery, respond }) => {
      const { scope, receivedAt: openedAt } = c.var;
      const query = readQuery();
      const { site, module } = await placeOf(store, scope, query);
      const contract = await store.contracts.inForce(scope, site.customer, openedAt, site.id);
      if (!contract) return respond({});
      const terms = await termsAt({ store }, scope, contract, module.id, openedAt);
      const level = terms.matrix[query.impact][query.urgency];
      const calendars = await store.calendars.lookup(scope.tenant, hoursIn(terms));
      const first = firstDeadline(
        firstClocks(terms, { level, openedAt, group: module.ownerGroup }, calendars),
      );
      return respond({
        level,
        ...(first && { clock: first.clock, dueAt: isoIn(site.timeZone)(first.dueAt) }),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/site-changes',
    permission: 'ticket.read',
    summary: `List the last ${listedChanges} changes, upgrades, migrations and fixes at a ticket’s site before its report`,
    tag,
    response: z.object({
      items: z.array(
        z.object({
          kind: z.enum(siteChangeKinds),
          no: z.string(),
          what: z.string(),
          at: instant,
          module: z.string().optional(),
        }),
      ),
    }),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { site, openedAt, context } = (await findTicket(store, scope, c.req.param('no'))).record;
      const changes = await siteHistory(store, scope, site, { before: openedAt, limit: listedChanges });
      const iso = isoIn(context.timeZone);
      const hidden = await store.tickets.staffOnly(scope.tenant);
      const visible = (readsAnySite(scope, [site]) ? changes : []).filter(
        ({ no, at }) => isWithinPeriod(scope, at) && !hidden.has(no),
      );
      return respond({ items: visible.map((change) => ({ ...change, at: iso(change.at) })) });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/ticket-guesses',
    permission: 'inbound.read',
    summary: 'Count how often the guesses about recent tickets were corrected',
    tag,
    query: z.strictObject({ days: z.coerce.number().int().min(1).max(366).default(90) }),
    response: z.object({ days: z.number(), items: z.array(guessRow) }),
    handle: async (c, { readQuery, respond }) => {
      const { days } = readQuery();
      const counts = await store.tickets.countGuesses(c.var.scope.tenant, now() - days * dayMs);
      const items = guessKinds.map((kind) => {
        const count = (outcome: GuessOutcome): number =>
          counts.find((one) => one.kind === kind && one.outcome === outcome)?.tickets ?? 0;
        return {
          kind,
          correctedByStaff: count('correctedByStaff'),
          correctedByRequester: count('correctedByRequester'),
          confirmed: count('confirmed'),
          unchecked: count('unchecked'),
        };
      });
      return respond({ days, items });
    },
  });
};
