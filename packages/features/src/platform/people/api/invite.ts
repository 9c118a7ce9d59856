/** Who has a login, and how a person gets one: by a one-time link. */

import { DomainError } from '@perennial/domain/errors';
import { isPending } from '@perennial/domain/platform/people/roles';
import { invitationMs } from '@perennial/domain/platform/people/sign-in';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { iso } from '@perennial/domain/time/iso';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Link } from '@perennial/store/platform/identity/link';
import type { Login } from '@perennial/store/platform/identity/port';
import { z } from 'zod';
import type { AuthRoutes } from '../../identity/api/index.ts';
import { findPerson, mailTo } from './find.ts';
import { accountSchema, invitationSchema } from './responses.ts';
import { viewOfGrant } from './roles.ts';

const body = z.strictObject({
  /** The address in the register of people, where absent. */
  email: z.email().max(254).optional(),
  showLink: z.boolean().optional().describe('Also return the link. Only for a person without an account'),
  cancelEarlier: z.boolean().optional().describe('Cancel the person’s earlier invitations'),
  reason: reasonText,
});

export const viewOfInvitation = ({ id, person, email, expiresAt }: Link) => ({
  id,
  person,
  email,
  expiresAt: iso(expiresAt),
});
export const viewOfLogin = ({ tenant: _, lockedUntil, signingSuspended, ...login }: Login) => ({
  ...login,
  ...(lockedUntil === undefined ? {} : { lockedUntil: iso(lockedUntil) }),
  ...(signingSuspended === undefined
    ? {}
    : { signingSuspended: { ...signingSuspended, since: iso(signingSuspended.since) } }),
});

export const peopleRoutes: AuthRoutes = (app, { store, now, identity }) => {
  const tag = 'People';
  route(app, {
    method: 'get',
    path: '/v1/people',
    permission: 'person.read',
    summary: 'List accounts with their roles',
    tag,
    response: list(accountSchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const logins = await store.identity.logins.list(scope);
      const items = logins.map(async (login) => ({
        ...viewOfLogin(login),
        roles: (await store.identity.grants.ofPerson(scope, login.person))
          .filter((grant) => isPending(grant, now()))
          .map(viewOfGrant),
      }));
      return respond({ items: await Promise.all(items) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/people/:id/invite',
    permission: 'person.manage',
    summary: 'Invite a person by email',
    description:
      'Only the recipient sees the link, unless `showLink` is set, which is recorded as a security event.',
    tag,
    body,
    statuses: { 202: 'The email is queued' },
    response: invitationSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const given = await readBody();
      const person = await findPerson(store, scope, c.req.param('id'));
      const email = given.email ?? person.contacts.email;
      if (email === undefined)
        throw invalid([
          {
            path: '/email',
            code: 'required',
            ...msg('person.emailRequired', { person: person.id }),
          },
        ]);
      if (await store.identity.logins.byEmail(email))
        throw new DomainError('identity.conflict', msg('person.emailTaken', { email }));
      const { showLink = false, cancelEarlier = false } = given;
      // Anyone with the link can act as the person, who may have signed records already.
      if (showLink && (await store.identity.logins.ofPerson(scope.tenant, person.id)).length > 0)
        throw new DomainError('identity.conflict', msg('person.linkNotShown', { person: person.id }));
      const { link, secret } = await store.identity.links.create(
        scope,
        {
          person: person.id,
          purpose: 'invitation',
          email,
          ...(person.customer === undefined ? {} : { customer: person.customer }),
          expiresAt: now() + invitationMs,
        },
        {
          reason: given.reason,
          mail: mailTo(person, identity.linkPage),
          isShown: showLink,
          cancelEarlier,
        },
      );
      return respond(
        { ...viewOfInvitation(link), ...(showLink ? { url: `${identity.linkPage}#${secret}` } : {}) },
        202,
      );
    },
  });
};
