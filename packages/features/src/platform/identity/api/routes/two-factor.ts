/** The second factor: enrolling an authenticator app, and its codes at sign-in. */

import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import { totpFault } from '../check-totp.ts';
import { answerWith, forward, openedToken } from '../forward.ts';
import { qrOf } from '../qr.ts';
import { refuseLocked } from '../refuse-locked.ts';
import { sessionTokenSchema, totpSetupSchema } from '../responses.ts';
import { totpCode } from '../totp.ts';
import { askingSession, requireCodeFirst, secondFactorAsker } from './asker.ts';
import { attempt, codeBody } from './attempt.ts';
import type { AuthRoutes } from './auth-routes.ts';

const enableBody = z.strictObject({ password: z.string().min(1).max(128) });
const offeredShape = z.object({ totpURI: z.string(), backupCodes: z.array(z.string()).optional() });
/**
 * The code given was checked by then, once and by our clock. better-auth checks one as well, by its own clock, and
 * gets the one it wants at this instant: else a code taken at the end of its time would fail there.
 */
const libraryCode = (secret: string): string => totpCode(secret, Date.now());

export const twoFactorRoutes: AuthRoutes = (app, deps) => {
  const { store, now, identity } = deps;
  const { auth, accounts } = identity;
  const { logins, sessions } = store.identity;
  const tag = 'Sign-in';
  route(app, {
    method: 'post',
    path: '/auth/two-factor/enable',
    permission: { public: 'judged by the session that is signing in' },
    summary: 'Create a TOTP secret',
    description: 'It becomes active when its first code is verified.',
    tag,
    body: enableBody,
    response: totpSetupSchema,
    handle: async (c, { readBody }) => {
      const given = await readBody();
      const { session } = await askingSession(c, deps);
      requireCodeFirst(session);
      return attempt(deps, session.account, async ({ account, tenant }) => {
        // The authenticator app lists the account under this name.
        const { name: issuer } = await store.identity.vendors.contact(tenant);
        const response = await forward(c, auth, 'as-asked', { ...given, issuer });
        if (response.ok) {
          const offered = offeredShape.parse(await response.json());
          return answerWith(response, { ...offered, qr: qrOf(offered.totpURI) });
        }
        // The library has checked the password, which is slow, so it is checked again only to explain a refusal.
        if (!(await accounts.passwordFits(account, given.password))) {
          const failed = await logins.failed(account, 'wrong-password', c.get('requestId'));
          if (failed) refuseLocked(failed, now());
          throw new DomainError('auth.invalid', msg('account.wrongPassword'));
        }
        throw new DomainError('identity.conflict', msg('account.alreadyEnrolled'));
      });
    },
  });
  route(app, {
    method: 'post',
    path: '/auth/two-factor/verify-totp',
    permission: { public: 'judged by the session that is signing in' },
    summary: 'Verify a one-time code',
    description: 'Completes enrolment or sign-in, and returns the session token.',
    tag,
    body: codeBody,
    response: sessionTokenSchema,
    handle: async (c, { readBody }) => {
      const given = await readBody();
      const { account, shown, enrolling } = await secondFactorAsker(c, deps);
      const requestId = c.get('requestId');
      return attempt(deps, account, async ({ tenant, person, customer }) => {
        const secret = await accounts.totpSecret(account, enrolling !== undefined);
        if (secret === undefined) throw new DomainError('identity.conflict', msg('account.noAuthenticator'));
        const fault = await totpFault(store, { account, secret, code: given.code, now: now(), requestId });
        if (fault) {
          const failed = await logins.failed(account, fault, requestId);
          if (failed) refuseLocked(failed, now());
          throw new DomainError(
            'auth.invalid',
            fault === 'wrong-totp' ? msg('account.wrongCode') : msg('account.usedCode'),
          );
        }
        const response = await forward(c, auth, shown, { code: libraryCode(secret) });
        const token = openedToken(response);
        if (!response.ok || token === undefined)
          throw new DomainError('auth.invalid', msg('account.signInExpired'));
        if (enrolling !== undefined) {
          const actor = { id: person, kind: customer === undefined ? 'person' : 'customer' } as const;
          await logins.changed({ tenant, actor, requestId }, account, 'totpEnrolled');
          await sessions.end(enrolling, requestId);
        }
        await logins.succeeded(account);
        return answerWith(response, { token });
      });
    },
  });
};
