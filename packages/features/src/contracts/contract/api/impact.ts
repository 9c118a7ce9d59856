import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { impactView, runView } from '../../../platform/run/api/index.ts';
import { targetsOf } from '../../sla/actions/targets.ts';
import { findContract } from './find.ts';
import { impactSchema } from './responses.ts';

export const contractImpactRoute: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/impact',
    permission: 'contract.read',
    summary: 'Get the effect of a contract change on open tickets',
    description:
      'Earliest deadline first. If there was no change yet, shows the effect of the newest version.',
    tag: 'Contracts',
    response: impactSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const contract = await findContract(store, scope, c.req.param('id'));
      const run = await store.runs.latest(scope, `contract/${contract.id}`);
      if (run) {
        const { items } = await store.runs.items(scope, run.id);
        // A calendar's run concerns other contracts, too.
        const own = items.filter((item) => item.contract === contract.id);
        return respond({ run: runView(run), ...impactView(scope, own, contract.timeZone) });
      }
      const targets = await targetsOf(store, scope.tenant, { contracts: [contract], now: now() });
      return respond(impactView(scope, targets, contract.timeZone));
    },
  });
};
