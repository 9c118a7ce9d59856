import { policies } from '@perennial/domain/platform/approval/policies';
import { signersQuery } from '@perennial/domain/platform/approval/schema';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { tag } from './find.ts';
import { signerCheckSchema } from './responses.ts';

export const signersRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/signers',
    permission: 'register.read',
    summary: 'Check that an approval could be signed, before requesting it',
    tag,
    query: signersQuery,
    response: signerCheckSchema,
    handle: async (c, { readQuery, respond }) => {
      const { policy: id = 'document', roles, customer, authors = [] } = readQuery();
      const seats = roles?.map((role) => ({ role, count: 1 })) ?? policies[id].seats;
      const check = await store.approvals.signerCheck(c.var.scope.tenant, customer);
      const { policy, ...found } = check({ ...policies[id], seats, barred: authors });
      return respond({ ...found, seats: policy.seats, preset: policy.preset });
    },
  });
};
