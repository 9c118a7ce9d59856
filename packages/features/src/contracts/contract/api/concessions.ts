import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { concessionSchema } from '@perennial/domain/contracts/concession/schema';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findContract } from './find.ts';

const response = model('Concession', {
  ...concessionSchema.shape,
  affects: z.object({ from: instant, to: instant }).describe('The past that it changes'),
  requestedAt: instant,
  signedAt: instant.optional(),
});

export const concessionsRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/concessions',
    permission: 'credit.read',
    summary: 'List a contract’s retroactive changes, oldest first',
    description: 'Each takes effect only when the customer’s owner has signed its approval.',
    tag: 'Contracts',
    response: list(response),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id, timeZone } = await findContract(store, scope, c.req.param('id'));
      const iso = isoIn(timeZone);
      const found = await store.concessions.list(scope, { contract: id });
      const items = found.map(async ({ state, affects, requestedAt, signedAt, ...one }) => ({
        ...one,
        state:
          state === 'pending' && (await store.concessions.isStale(scope, one.approval)) ? 'stale' : state,
        affects: { from: iso(affects.from), to: iso(affects.to) },
        requestedAt: iso(requestedAt),
        signedAt: signedAt === undefined ? undefined : iso(signedAt),
      }));
      return respond({ items: await Promise.all(items) });
    },
  });
};
