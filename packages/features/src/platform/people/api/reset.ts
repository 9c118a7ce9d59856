/**
 * An administrator helps who has lost a password or a device, and never gets to be that person: a new password is
 * chosen behind a link mailed to the account's own address; a second factor is enrolled anew by who knows the password,
 * and signs again only once a security administrator, who is never an administrator, has confirmed the person.
 */
import { DomainError } from '@perennial/domain/errors';
import { resetLinkMs } from '@perennial/domain/platform/people/sign-in';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import { type AuthRoutes, resetSecondFactor } from '../../identity/api/index.ts';
import { findLogin, findPerson, mailTo } from './find.ts';

const account = z.string().max(64).optional();
const resetBody = z.strictObject({ what: z.enum(['password', 'totp']), account, reason: reasonText });
const confirmBody = z.strictObject({ account, reason: reasonText });

export const resetRoutes: AuthRoutes = (app, { store, now, identity }) => {
  const tag = 'People';
  const { links, logins, sessions } = store.identity;
  route(app, {
    method: 'post',
    path: '/v1/people/:id/reset',
    permission: 'person.manage',
    summary: 'Reset a password or second factor',
    description: 'A password is reset through an emailed link. A second factor has to be enrolled again.',
    tag,
    body: resetBody,
    statuses: { 202: 'All sessions of the account have ended' },
    response: z.object({ person: z.string(), account: z.string(), what: z.enum(['password', 'totp']) }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const given = await readBody();
      const person = await findPerson(store, scope, c.req.param('id'));
      if (person.id === scope.actor.id) throw new DomainError('identity.conflict', msg('person.resetSelf'));
      const login = await findLogin(store, scope, person.id, given.account);
      if (given.what === 'password')
        await links.create(
          scope,
          {
            person: person.id,
            purpose: 'reset',
            // The account's own, which the register of people does not change.
            email: login.email,
            account: login.account,
            ...(login.customer === undefined ? {} : { customer: login.customer }),
            expiresAt: now() + resetLinkMs,
          },
          {
            reason: given.reason,
            mail: mailTo(person, identity.linkPage),
          },
        );
      else
        await resetSecondFactor({ store, accounts: identity.accounts }, scope, {
          login,
          person,
          reason: given.reason,
        });
      await sessions.revokeAll(scope, login.account, given.reason);
      await identity.accounts.deleteSessions(login.account);
      return respond({ person: person.id, account: login.account, what: given.what }, 202);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/people/:id/confirm',
    permission: 'person.confirm',
    summary: 'Restore a person’s right to sign after a second-factor reset',
    description: 'Verify the person’s identity first.',
    tag,
    body: confirmBody,
    response: z.object({ person: z.string(), account: z.string() }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const given = await readBody();
      const person = await findPerson(store, scope, c.req.param('id'));
      const login = await findLogin(store, scope, person.id, given.account);
      const { by } = login.signingSuspended ?? {};
      if (by === undefined)
        throw new DomainError('identity.conflict', msg('person.nothingToConfirm', { person: person.id }));
      if (by === scope.actor.id || person.id === scope.actor.id)
        throw new DomainError('identity.conflict', msg('person.confirmerInvolved'));
      await logins.restoreSigning(scope, login.account, given.reason);
      return respond({ person: person.id, account: login.account });
    },
  });
};
