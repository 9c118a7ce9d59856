import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { credentialOf, requireOwnOrigin } from '@perennial/service-kit/credential';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import { forward } from '../forward.ts';
import type { AuthRoutes } from './auth-routes.ts';

export const signOutRoute: AuthRoutes = (app, { store, identity: { auth, origins } }) => {
  route(app, {
    method: 'post',
    path: '/auth/sign-out',
    permission: { public: 'its own token says whose session ends' },
    summary: 'Sign out',
    tag: 'Sign-in',
    response: z.object({ success: z.boolean() }),
    handle: async (c) => {
      const credential = credentialOf(c);
      if (!credential) throw new DomainError('auth.missing', msg('account.notSignedIn'));
      requireOwnOrigin(c, credential, origins);
      // Ours first: from here on nobody takes the token, whatever becomes of the rest.
      await store.identity.sessions.end(credential.text, c.get('requestId'));
      return forward(c, auth, 'as-asked');
    },
  });
};
