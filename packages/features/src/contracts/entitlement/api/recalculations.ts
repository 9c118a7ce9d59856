import { recalculationLine } from '@perennial/domain/contracts/recalculation/schema';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findContract } from '../../contract/api/index.ts';
import { requestRecalculation } from '../actions/sign-recalculation.ts';

const recalculations = list(
  model('AmountRecalculation', {
    id: z.string(),
    at: instant,
    currency: z.string(),
    lines: z.array(recalculationLine),
    signedAt: instant.optional(),
  }),
);

export const recalculationRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/recalculations',
    permission: 'fee.read',
    summary: 'List the amounts that changed when a contract’s periods were recalculated',
    tag: 'Contracts',
    response: recalculations,
    handle: async (c, { respond }) => {
      const { id } = await findContract(store, c.var.scope, c.req.param('id'));
      return respond({ items: await store.recalculations.list(c.var.scope, id) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/recalculations/request',
    permission: 'contract.write',
    summary: 'Ask the customer’s owner to sign a recalculation that costs them more',
    tag: 'Contracts',
    response: z.object({ approval: z.string() }),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      return respond({
        approval: await requestRecalculation(
          deps,
          scope,
          await findContract(store, scope, c.req.param('id')),
        ),
      });
    },
  });
};
