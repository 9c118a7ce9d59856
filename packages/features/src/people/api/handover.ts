import { endsWith } from '@perennial/domain/access/keys';
import { reasonText } from '@perennial/domain/reason/schema';
import { registerId } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { route } from '@perennial/service-kit/route';
import type { ApiKey } from '@perennial/store/key/port';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { handOver, listDuties } from '../../handover/actions/duties.ts';
import { findPerson } from './find.ts';
import { dutySchema } from './responses.ts';

const body = z.strictObject({ to: registerId, reason: reasonText });

const keys = z
  .array(z.object({ id: z.string(), name: z.string(), person: z.string().optional() }))
  .describe('The API keys that end with the person. Rotating one takes it over, unless it acts as them.');

export const handoverRoutes: Routes = (app, deps) => {
  const { store, now, urls } = deps;
  const keysOf = async (scope: Scope, person: string): Promise<ApiKey[]> =>
    (await store.keys.list(scope)).filter(
      (key) => endsWith(key, person) && !key.feed && key.revokedAt === undefined && now() < key.expiresAt,
    );
  route(app, {
    method: 'get',
    path: '/v1/people/:id/handover',
    permission: 'person.read',
    summary: 'List everything that a person owns',
    tag: 'People',
    response: z.object({ items: z.array(dutySchema), keys }),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id } = await findPerson(store, scope, c.req.param('id'));
      return respond({ items: await listDuties(store, scope, id, now()), keys: await keysOf(scope, id) });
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
    response: z.object({ reassigned: z.array(dutySchema), remaining: z.array(dutySchema), keys }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const person = await findPerson(store, scope, c.req.param('id'));
      const result = await handOver({ deps, scope, ...(await readBody()) }, person, urls.console);
      return respond({ ...result, keys: await keysOf(scope, person.id) });
    },
  });
};
