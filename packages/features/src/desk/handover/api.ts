import { registerId } from '@perennial/domain/customers/register/schema';
import { endsWith } from '@perennial/domain/platform/access/keys';
import type { Erasure, Obstacle } from '@perennial/domain/platform/erasure/rules';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { route } from '@perennial/service-kit/route';
import type { ApiKey } from '@perennial/store/platform/key/port';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import {
  dutySchema,
  erasurePreviewSchema,
  erasureView,
  findPerson,
} from '../../platform/people/api/index.ts';
import { handOver, listDuties } from './actions/duties.ts';

const body = z.strictObject({ to: registerId, reason: reasonText });

const keys = z
  .array(z.object({ id: z.string(), name: z.string(), person: z.string().optional() }))
  .describe('The API keys that end with the person. Rotating one takes it over, unless it acts as them.');

/** Before it is confirmed: with what has to be handed over first. */
const planned = (person: string, erasure: Erasure | undefined, obstacles: Obstacle[]) => ({
  ...(erasure === undefined ? { person, state: 'none' as const } : erasureView(erasure)),
  obstacles,
});

export const routes: Routes = (app, deps) => {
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
  route(app, {
    method: 'get',
    path: '/v1/people/:id/erase',
    permission: 'person.read',
    summary: 'Get the status of a person’s erasure',
    description: 'What was erased, what remains, and what is retained and why.',
    tag: 'People',
    response: erasurePreviewSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id, name } = await store.erasures.person(scope, c.req.param('id'));
      const erasure = await store.erasures.get(scope, id);
      const isPlan = erasure === undefined || erasure.state === 'asked' || erasure.state === 'cancelled';
      return respond(
        isPlan
          ? { ...planned(id, erasure, await listDuties(store, scope, id, c.var.receivedAt)), name }
          : erasureView(erasure),
      );
    },
  });
};
