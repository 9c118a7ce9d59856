import { limitAddresses } from '@perennial/service-kit/rate-limit';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import { sendRecovery } from '../recovery/send.ts';
import type { AuthRoutes } from './auth-routes.ts';

const path = '/auth/password/forgot';

export const forgotPasswordRoute: AuthRoutes = (app, deps) => {
  app.post(path, limitAddresses({ points: 5, seconds: 60 }));
  route(app, {
    method: 'post',
    path,
    permission: { public: 'the caller cannot sign in' },
    summary: 'Request a link to replace a forgotten password',
    description:
      'The response is the same for every address. The link needs the account’s authenticator or a passkey.',
    tag: 'Sign-in',
    body: z.strictObject({
      email: z.email().max(254),
      next: z.string().max(2_000).optional().describe('The page to open after the next sign-in'),
    }),
    statuses: { 202: 'The request is accepted' },
    response: z.object({}),
    handle: async (c, { readBody, respond }) => {
      const { requestId } = c.var;
      // Not awaited: its duration or its failure would reveal that the account exists.
      void sendRecovery(deps, await readBody(), requestId).catch((err: unknown) =>
        deps.logger.error({ err, requestId }, 'failed to queue a password recovery email'),
      );
      return respond({}, 202);
    },
  });
};
