import { reasonText } from '@perennial/domain/platform/reason/schema';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { refOf, releaseMissing, tag } from './find.ts';
import { releaseSchema } from './responses.ts';

const body = z.strictObject({ reason: reasonText });

export const withdrawReleaseRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/releases/:id/withdraw',
    permission: 'release.write',
    summary: 'Withdraw a release',
    description: 'It stays on record, but no upgrade to it can begin.',
    tag,
    body,
    response: releaseSchema,
    handle: async (c, { readBody, respond }) => {
      const id = c.req.param('id');
      const { reason } = await readBody();
      const release = await store.releases.withdraw(c.var.scope, refOf(id), reason);
      if (!release) throw releaseMissing(id);
      return respond(release);
    },
  });
};
