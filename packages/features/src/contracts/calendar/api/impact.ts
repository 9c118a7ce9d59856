import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { impactView, runView } from '../../../platform/run/api/index.ts';
import { impactSchema } from '../../contract/api/index.ts';
import { calendarVersions } from '../../sla/actions/pinning.ts';
import { repin } from '../../sla/actions/repin.ts';
import { targetsOf } from '../../sla/actions/targets.ts';
import { findCalendar } from './find.ts';

export const calendarImpactRoute: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/calendars/:id/impact',
    permission: 'calendar.read',
    summary: 'Get the effect of a calendar change on open tickets',
    description:
      'Earliest deadline first. If there was no change yet, shows the effect of moving all contracts to the newest version.',
    tag: 'Calendars',
    response: impactSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id, spec } = await findCalendar(store, scope, c.req.param('id'));
      const run = await store.runs.latest(scope, `calendar/${id}`);
      if (run) {
        const { items } = await store.runs.items(scope, run.id);
        return respond({ run: runView(run), ...impactView(scope, items, spec.tz) });
      }
      const moved = await repin(store, scope, await calendarVersions(store, scope), now());
      const contracts = moved.filter((m) => m.effectiveFrom <= now()).map((m) => m.contract);
      const targets = await targetsOf(store, scope.tenant, { contracts, now: now() });
      return respond(impactView(scope, targets, spec.tz));
    },
  });
};
