import { randomBytes } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import { sentCode, sessionMs } from '@perennial/domain/platform/people/sign-in';
import { msg } from '@perennial/messages/message';
import { limitAddresses } from '@perennial/service-kit/rate-limit';
import { route } from '@perennial/service-kit/route';
import { setCookie } from 'hono/cookie';
import { z } from 'zod';
import { challengeSchema, countRequest, customerOf, mailCodes, spendCode, tryCode } from '../portal-code.ts';
import { codeBody } from './attempt.ts';
import type { AuthRoutes } from './auth-routes.ts';

const path = '/auth/sign-in/code';
const common = {
  method: 'post',
  permission: { public: 'the caller is not authenticated yet' },
  tag: 'Sign-in',
} as const;

const wrong = (): DomainError => {
  const message = msg('account.wrongSentCode');
  return new DomainError('auth.invalid', message, {
    errors: [{ path: '/code', code: 'wrongSentCode', ...message }],
  });
};

export const portalCodeRoutes: AuthRoutes = (app, deps) => {
  const { store, identity, logger } = deps;
  app.post(path, limitAddresses({ points: 30, seconds: 60 }));
  route(app, {
    ...common,
    path,
    summary: 'Mail a portal sign-in code to a customer’s contact',
    description:
      'The response is the same for every address. At most one a minute, five an hour and ten a day.',
    body: z.strictObject({ email: z.email().max(254).toLowerCase() }),
    statuses: { 202: 'The request is accepted' },
    response: z.object({ challenge: z.string() }),
    handle: async (c, { readBody, respond }) => {
      const { email } = await readBody();
      await countRequest(deps, email);
      const challenge = { email, seed: randomBytes(32).toString('base64url') };
      const sealed = await identity.portalChallenges.seal(challenge, sentCode.validMs);
      // Not awaited: its duration or its failure would reveal that the address is listed.
      void mailCodes(deps, challenge).catch((err: unknown) =>
        logger.error({ err, requestId: c.var.requestId }, 'failed to queue a portal sign-in code'),
      );
      return respond({ challenge: sealed }, 202);
    },
  });
  route(app, {
    ...common,
    path: `${path}/verify`,
    summary: 'Sign in to the portal with a mailed code',
    description: 'Sets the session cookie. A code works once, for five minutes and five tries.',
    body: codeBody.extend({ challenge: z.string().max(2_000), customer: z.string().max(100).optional() }),
    response: z.object({
      customers: z
        .array(z.object({ id: z.string(), name: z.string() }))
        .optional()
        .describe('Several customers list the address. Repeat the request with one of them'),
    }),
    handle: async (c, { readBody, respond }) => {
      const { challenge: sealed, code, customer } = await readBody();
      const opened = await identity.portalChallenges.open(sealed);
      if (typeof opened === 'string') throw wrong();
      const challenge = challengeSchema.parse(opened.claims);
      const all = await tryCode(deps, challenge, code);
      const [clerk, ...others] = all.filter((one) => one.customer === (customer ?? one.customer));
      if (others.length > 0) {
        const rows = await Promise.all(all.map((one) => customerOf(deps, one)));
        return respond({ customers: rows.flatMap((row) => (row ? { id: row.id, name: row.name } : [])) });
      }
      if (!clerk || !(await spendCode(deps, challenge))) throw wrong();
      const userAgent = c.req.header('User-Agent')?.slice(0, 200);
      const token = await store.identity.sessions.openForClerk(clerk, c.var.requestId, userAgent);
      const { name, attributes } = (await identity.auth.$context).authCookies.sessionToken;
      // The signature is for better-auth, which must not take this session.
      setCookie(c, name, `${token}.unsigned`, {
        path: '/',
        httpOnly: true,
        sameSite: 'Lax',
        secure: attributes.secure === true,
        maxAge: sessionMs / 1_000,
      });
      return respond({});
    },
  });
};
