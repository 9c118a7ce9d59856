import { reasonText } from '@perennial/domain/reason/schema';
import { registerId } from '@perennial/domain/register/schema';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { handOver, listDuties } from '../../handover/actions/duties.ts';
import { findPerson } from './find.ts';
import { dutySchema } from './responses.ts';

const body = z.strictObject({ to: registerId, reason: reasonText });

export const handoverRoutes: Routes = (app, deps) => {
  const { store, now, urls } = deps;
  route(app, {
    method: 'get',
    path: '/v1/people/:id/handover',
    permission: 'person.read',
    summary: 'List everything that a person owns',
    tag: 'People',
    response: list(dutySchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id } = await findPerson(store, scope, c.req.param('id'));
      return respond({ items: await listDuties(store, scope, id, now()) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/people/:id/handover',
    permission: 'person.manage',
    summary: 'Reassign everything that a person owns',
    description: 'Signatures and open approvals stay the person’s own, and are returned in `remaining`.',
    tag: 'People',
    body,
    response: z.object({ reassigned: z.array(dutySchema), remaining: z.array(dutySchema) }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const person = await findPerson(store, scope, c.req.param('id'));
      return respond(await handOver({ deps, scope, ...(await readBody()) }, person, urls.console));
    },
  });
};
