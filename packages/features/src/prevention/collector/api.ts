/** The evidence that was collected at a ticket's site. */

import { notFound } from '@perennial/domain/errors';
import { collectorLimits } from '@perennial/domain/prevention/collector/rules';
import { msg } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import { localeOf } from '@perennial/service-kit/language';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../api-deps.ts';
import { findTicket } from '../../desk/ticket/api/index.ts';
import { collectOnRequest } from './actions/start.ts';
import { evidenceOf, evidenceSchema, outputSchema, outputsOf } from './api/view.ts';

const tag = 'Evidence';

export const routes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/evidence',
    permission: 'ticket.read',
    summary: 'Get the findings from a ticket’s site, with its monitors and recent changes',
    tag,
    response: evidenceSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { record } = await findTicket(store, scope, c.req.param('no'));
      return respond(await evidenceOf(deps, scope, record, localeOf(c)));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/tickets/:no/evidence',
    permission: 'collector.run',
    summary: 'Run the collectors of a ticket’s site',
    description: 'Returns at once. A request during a run joins that run.',
    tag,
    response: evidenceSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { record } = await findTicket(store, scope, c.req.param('no'));
      await collectOnRequest(deps, scope, record);
      return respond(await evidenceOf(deps, scope, record, localeOf(c)));
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/evidence/:id/output',
    permission: 'collector.output',
    summary: 'Get the raw output of a run',
    description: `Empty after ${collectorLimits.outputDays} days.`,
    tag,
    response: list(outputSchema),
    handle: async (c, { respond }) => {
      const [{ scope }, { no, id }] = [c.var, c.req.param()];
      const { record } = await findTicket(store, scope, no);
      const run = await store.collectorRuns.get({ tenant: scope.tenant, id });
      if (!run?.tickets.includes(record.no)) throw notFound(msg('record.notFound', { id }));
      const items = (await outputsOf(deps, run))
        .map(({ output = '', error, ...result }) => ({
          ...result,
          text: error ? findingIn(localeOf(c), error) : output,
        }))
        .filter(({ text }) => text !== '')
        .toSorted((a, b) => a.id.localeCompare(b.id));
      return respond({ items });
    },
  });
};
