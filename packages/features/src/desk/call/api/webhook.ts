/** The webhook of a phone system, in the shape of Zammad's generic CTI. */

import { hash, timingSafeEqual } from 'node:crypto';
import { isMissed } from '@perennial/domain/desk/call/rules';
import { callEvent } from '@perennial/domain/desk/call/schema';
import { DomainError } from '@perennial/domain/errors';
import { systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { parseJson, readText } from '@perennial/service-kit/body';
import { limitRefused } from '@perennial/service-kit/rate-limit';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { receiveInbound } from '../../inbound/actions/receive.ts';
import { endCallBacks, joinCallBacks } from './call-backs.ts';
import { draftOf } from './draft.ts';

const isSame = (a: string, b: string): boolean =>
  timingSafeEqual(hash('sha256', a, 'buffer'), hash('sha256', b, 'buffer'));

const jsonOf = async (c: Context): Promise<string> => {
  if (!/form/i.test(c.req.header('Content-Type') ?? '')) return readText(c);
  const form = await c.req.parseBody().catch(() => {
    throw new DomainError('request.malformed', msg('call.badForm'));
  });
  return JSON.stringify({ user: form['user[]'], ...form });
};

export const callWebhook: Routes = (app, deps) => {
  const { store } = deps;
  app.use('/hooks/cti/*', limitRefused());
  route(app, {
    method: 'post',
    path: '/hooks/cti/:tenant/:id/:token',
    permission: { public: 'the URL holds the secret token of the channel' },
    summary: 'Report a call event (phone systems)',
    description: 'JSON or form data. Events may repeat and arrive in any order.',
    tag: 'Calls',
    body: callEvent,
    response: z.object({}),
    handle: async (c, { respond }) => {
      const { tenant, id, token } = c.req.param();
      const channel = await store.channels.open({ tenant, id }, 'cti');
      if (!channel?.enabled || !isSame(channel.credentials.token, token))
        throw new DomainError('auth.invalid', msg('call.badToken'));
      const event = await jsonOf(c)
        .then((json) => parseJson(callEvent, json))
        .catch(async (e: unknown) => {
          if (e instanceof DomainError) await store.channels.report(channel, e.text);
          throw e;
        });
      const call = await store.calls.record(channel, event, c.var.receivedAt);
      const scope = { tenant, actor: systemActor, requestId: c.var.requestId };
      if (isMissed(call)) {
        await receiveInbound(deps, tenant, draftOf(call, 'missed'));
        await joinCallBacks(store, scope, call);
      }
      // Also the call's own task, if its hang-up overtook its answer.
      if (call.answeredAt !== undefined) await endCallBacks(store, scope, call);
      await store.channels.report(channel);
      return respond({});
    },
  });
};
