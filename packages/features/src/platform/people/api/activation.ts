import { notFound } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { msg } from '@perennial/messages/message';
import { instant } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { AuthRoutes } from '../../identity/api/index.ts';

const body = z.strictObject({ reason: reasonText });
const response = z.object({ person: z.string(), deactivatedAt: instant.optional() });

export const activationRoutes: AuthRoutes = (app, { store, identity }) => {
  const { activation, logins, sessions } = store.identity;
  route(app, {
    method: 'post',
    path: '/v1/people/:id/deactivate',
    permission: 'person.manage',
    summary: 'Deactivate a person',
    description:
      'Revokes their roles, audit grants, links and sessions, and the API keys that they created or that act as them. Stops their notifications. Records keep their name.',
    tag: 'People',
    body,
    response,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { reason } = await readBody();
      const person = await activation.deactivate(scope, c.req.param('id'), reason);
      if (!person) throw notFound(msg('person.notFound', { person: c.req.param('id') }));
      // Access has ended with the roles already, because every request reads them.
      for (const { account } of await logins.ofPerson(scope.tenant, person.id)) {
        await sessions.revokeAll(scope, account, reason);
        await identity.accounts.deleteSessions(account);
      }
      return respond({ person: person.id, deactivatedAt: person.deactivatedAt });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/people/:id/reactivate',
    permission: 'person.manage',
    summary: 'Reactivate a person',
    description: 'Their password and second factor are unchanged. Roles must be granted again.',
    tag: 'People',
    body,
    response,
    handle: async (c, { readBody, respond }) => {
      const { reason } = await readBody();
      const person = await activation.reactivate(c.var.scope, c.req.param('id'), reason);
      if (!person) throw notFound(msg('person.notFound', { person: c.req.param('id') }));
      return respond({ person: person.id });
    },
  });
};
