/** The caller's own sessions, of all accounts of the person. */

import { DomainError, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { credentialOf } from '@perennial/service-kit/credential';
import { needReason } from '@perennial/service-kit/reason';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { KnownSession } from '@perennial/store/platform/identity/port';
import type { Routes } from '../../../../api-deps.ts';
import { sessionSchema } from '../responses.ts';

const view = ({ id, createdAt, seenAt, endsAt, userAgent }: Omit<KnownSession, 'roles'>) => ({
  id,
  createdAt: new Date(createdAt).toISOString(),
  seenAt: new Date(seenAt).toISOString(),
  endsAt: new Date(endsAt).toISOString(),
  ...(userAgent === undefined ? {} : { userAgent }),
});

const requirePerson = ({ actor }: Scope): string => {
  if (actor.kind !== 'person' && actor.kind !== 'customer')
    throw new DomainError('auth.forbidden', msg('account.keyHasNoSessions'));
  return actor.id;
};

export const sessionRoutes: Routes = (app, { store }) => {
  const tag = 'Sessions';
  route(app, {
    method: 'get',
    path: '/v1/sessions',
    permission: 'session.own',
    summary: 'List your active sessions',
    tag,
    response: list(sessionSchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const found = await store.identity.sessions.list(scope, requirePerson(scope));
      const own = await store.identity.sessions.find(credentialOf(c)?.text ?? '', true);
      return respond({ items: found.map((one) => ({ ...view(one), current: one.id === own?.id })) });
    },
  });
  route(app, {
    method: 'delete',
    path: '/v1/sessions/:id',
    permission: 'session.own',
    summary: 'End one of your sessions',
    tag,
    reason: 'always',
    statuses: { 204: 'Ended' },
    response: null,
    handle: async (c) => {
      const { scope } = c.var;
      const id = c.req.param('id');
      const { sessions } = store.identity;
      const person = requirePerson(scope);
      const absent = () => notFound(msg('account.sessionNotFound', { id }));
      if (!(await sessions.list(scope, person)).some((one) => one.id === id)) throw absent();
      const reason = needReason(c, msg('reason.sessionEnded', { id }));
      if (!(await sessions.revoke(scope, person, id, reason))) throw absent();
      return c.body(null, 204);
    },
  });
};
