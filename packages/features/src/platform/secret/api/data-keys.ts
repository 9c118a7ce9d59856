import { reasonText } from '@perennial/domain/platform/reason/schema';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';

const body = z.strictObject({ reason: reasonText });

export const dataKeyRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/data-keys/rotate',
    permission: 'data-key.rotate',
    summary: 'Rotate the payload encryption key',
    description: 'All processes use the new key within a minute. Older payloads stay readable.',
    tag: 'Data keys',
    body,
    statuses: { 201: 'The new key’s id' },
    response: z.object({ id: z.string() }),
    handle: async (c, { readBody, respond }) => {
      const { reason } = await readBody();
      return respond(await store.dataKeys.rotate(c.var.scope, reason), 201);
    },
  });
};
