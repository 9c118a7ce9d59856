import { invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import { refuseCommonPassword } from '../common-password.ts';
import { refuseLocked } from '../refuse-locked.ts';
import { newPassword } from './accept-link.ts';
import { attempt } from './attempt.ts';
import type { AuthRoutes } from './auth-routes.ts';
import { passkeyOwner } from './passkey-owner.ts';
import { notifyOfChange } from './password-notice.ts';

export const passwordRoute: AuthRoutes = (app, deps) => {
  const { logins, sessions } = deps.store.identity;
  const { accounts } = deps.identity;
  route(app, {
    method: 'post',
    path: '/auth/password',
    permission: { public: 'judged by the session; the password is its own account’s' },
    summary: 'Change your password',
    description: 'Ends the account’s other sessions. A wrong password counts towards the lockout.',
    tag: 'Sessions',
    body: z.strictObject({ password: z.string().min(1).max(128), newPassword }),
    response: z.object({ endedSessions: z.number() }),
    handle: async (c, { readBody, respond }) => {
      const owner = await passkeyOwner(c, deps);
      const { session, cause } = owner;
      const given = await readBody();
      const endedSessions = await attempt(deps, session.account, async (login) => {
        const { account } = login;
        if (!(await accounts.passwordFits(account, given.password))) {
          const failed = await logins.failed(account, 'wrong-password', cause.requestId);
          if (failed) refuseLocked(failed, deps.now());
          throw invalidField('/password', 'wrong-password', msg('account.wrongPassword'));
        }
        if (given.newPassword === given.password)
          throw invalidField('/newPassword', 'unchanged', msg('account.samePassword'));
        await refuseCommonPassword('/newPassword', given.newPassword, login);
        await accounts.setPassword(account, given.newPassword);
        await logins.changed(cause, account, 'passwordChanged');
        return sessions.revokeAll(cause, account, 'a new password', session.id);
      });
      await notifyOfChange(deps, owner);
      return respond({ endedSessions });
    },
  });
};
