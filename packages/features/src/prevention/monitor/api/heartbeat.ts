import { DomainError } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { msg } from '@perennial/messages/message';
import { parseJson } from '@perennial/service-kit/body';
import { limitRefused } from '@perennial/service-kit/rate-limit';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { beatBody } from '../model.ts';
import { tag } from './read.ts';

export const heartbeatRoute: Routes = (app, { store }) => {
  app.use('/hooks/heartbeat/*', limitRefused());
  route(app, {
    method: 'post',
    path: '/hooks/heartbeat/:token',
    permission: { public: 'the URL holds the secret token of the monitor' },
    summary: 'Report that a job has run',
    description:
      'The body may be empty. A query is refused, so that a failure reported there is not taken for a success.',
    tag,
    query: closed({}),
    body: beatBody,
    response: z.object({}),
    handle: async (c, { readQuery, respond }) => {
      readQuery();
      // Any content type: `curl -d` calls JSON a form.
      const beat = parseJson(beatBody, (await c.req.text()).trim() || '{}');
      if (!(await store.monitors.beat(c.req.param('token'), { ...beat, at: c.var.receivedAt })))
        throw new DomainError('auth.invalid', msg('monitor.badToken'));
      return respond({});
    },
  });
};
