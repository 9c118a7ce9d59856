/** The first factor. Without a second one the session it opens may only enrol one; with one, the answer asks for it. */

import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import { forward } from '../forward.ts';
import { refuseDeactivated } from '../refuse-deactivated.ts';
import { refuseLocked } from '../refuse-locked.ts';
import { signInSchema } from '../responses.ts';
import type { AuthRoutes } from './auth-routes.ts';

const body = z.strictObject({ email: z.email().max(254), password: z.string().min(1).max(128) });

const wrong = (): DomainError => new DomainError('auth.invalid', msg('account.wrongCredentials'));

export const signInRoute: AuthRoutes = (app, { store, now, identity: { auth, serially } }) => {
  const { logins } = store.identity;
  route(app, {
    method: 'post',
    path: '/auth/sign-in/email',
    permission: { public: 'whoever signs in is not known yet' },
    summary: 'Sign in with a password',
    description: 'If the account has a second factor, continue with /auth/two-factor/verify-totp.',
    tag: 'Sign-in',
    body,
    response: signInSchema,
    handle: async (c, { readBody }) => {
      const given = await readBody();
      const known = await logins.byEmail(given.email);
      const answer = await serially(known ? `${known.tenant}/${known.person}` : given.email, async () => {
        const login = await logins.byEmail(given.email);
        if (login) refuseLocked(login, now());
        // Also for an unknown address: it must take as long as a known one.
        const response = await forward(c, auth, 'nothing', given);
        if (response.ok && login) await refuseDeactivated(store, login);
        if (response.ok) return response;
        if (response.status >= 500)
          throw new Error(`The password check failed with status ${response.status}`);
        if (response.status !== 401) throw new DomainError('auth.forbidden', msg('account.signInRefused'));
        const failed = login && (await logins.failed(login.account, 'wrong-password', c.get('requestId')));
        if (failed) refuseLocked(failed, now());
        throw wrong();
      });
      return answer;
    },
  });
};
