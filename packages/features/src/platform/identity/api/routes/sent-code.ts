/** A code sent by email or WeCom: the second factor of people who never sign, if the vendor allows it. */
import { DomainError } from '@perennial/domain/errors';
import { type CodeChannel, codeChannels } from '@perennial/domain/platform/people/sign-in';
import { vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { KnownSession } from '@perennial/store/platform/identity/port';
import { z } from 'zod';
import { answerWith, openedToken } from '../forward.ts';
import { refuseLocked } from '../refuse-locked.ts';
import { askingSession } from './asker.ts';
import { attempt, codeBody } from './attempt.ts';
import type { AuthDeps, AuthRoutes } from './auth-routes.ts';
import { openSession } from './oidc-session.ts';
import { mailOf, ownerOf } from './passkey-owner.ts';

const common = { permission: { public: 'judged by the session that is signing in' }, tag: 'Sign-in' };

const unavailable = (): DomainError => new DomainError('auth.forbidden', msg('account.codeUnavailable'));

const channelsOf = async (
  { store, identity }: AuthDeps,
  { tenant, person, customer, account, isCodeEnough, needsCode }: KnownSession,
): Promise<{ channels: CodeChannel[]; wecom?: string }> => {
  if (!(isCodeEnough || needsCode) || (await identity.accounts.totpSecret(account)) !== undefined)
    return { channels: [] };
  // Others can edit a WeCom id, so somebody who has become a signer gets the code by email only.
  const hasWecom =
    isCodeEnough && customer === undefined && (await store.channels.enabled('wecom-app', tenant)).length > 0;
  const row = hasWecom
    ? await store.registers.get(vendorOf({ tenant, requestId: 'sign-in' }), 'people', person)
    : undefined;
  const wecom = row?.contacts.wecom;
  return wecom ? { channels: ['email', 'wecom'], wecom } : { channels: ['email'] };
};

export const sentCodeRoutes: AuthRoutes = (app, deps) => {
  const { logins, sessions, sentCodes } = deps.store.identity;
  route(app, {
    ...common,
    method: 'get',
    path: '/auth/two-factor/methods',
    summary: 'List the second factors of an account without an authenticator',
    response: z.object({
      channels: z.array(z.enum(codeChannels)).describe('Where a code can be sent'),
      mayEnrol: z.boolean().describe('Whether this session may set up an authenticator'),
    }),
    handle: async (c, { respond }) => {
      const { session } = await askingSession(c, deps);
      const { channels } = await channelsOf(deps, session);
      const hasAuthenticator = (await deps.identity.accounts.totpSecret(session.account)) !== undefined;
      return respond({ channels, mayEnrol: !session.needsCode && !hasAuthenticator });
    },
  });
  route(app, {
    ...common,
    method: 'post',
    path: '/auth/two-factor/send-code',
    summary: 'Send a sign-in code',
    description:
      'At most one a minute and five an hour. It works once, for five minutes, and only in this session.',
    body: z.strictObject({ channel: z.enum(codeChannels).default('email') }),
    response: z.object({ channel: z.enum(codeChannels) }),
    handle: async (c, { readBody, respond }) => {
      const { session, token } = await askingSession(c, deps);
      const { channel } = await readBody();
      const { channels, wecom } = await channelsOf(deps, session);
      if (!channels.includes(channel)) throw unavailable();
      const owner = ownerOf(c, session);
      const to = { ...(await mailOf(deps, owner)), ...(channel === 'wecom' && { wecom }) };
      await attempt(deps, session.account, () => sentCodes.send(owner.cause, token, to));
      return respond({ channel });
    },
  });
  route(app, {
    ...common,
    method: 'post',
    path: '/auth/two-factor/verify-code',
    summary: 'Verify a sent code',
    description: 'Ends this session and returns the token of a new one.',
    body: codeBody,
    response: z.object({
      token: z.string(),
      mustEnrol: z.boolean().describe('The new session can only set up an authenticator'),
    }),
    handle: async (c, { readBody }) => {
      const { session, token: asking } = await askingSession(c, deps);
      const { code } = await readBody();
      if ((await channelsOf(deps, session)).channels.length === 0) throw unavailable();
      const { cause } = ownerOf(c, session);
      return attempt(deps, session.account, async ({ account }) => {
        if (!(await sentCodes.claim(cause, asking, code))) {
          const failed = await logins.failed(account, 'wrong-code', cause.requestId);
          if (failed) refuseLocked(failed, deps.now());
          throw new DomainError('auth.invalid', msg('account.wrongSentCode'));
        }
        const response = await openSession(c, deps, { account, mfa: false });
        const token = openedToken(response);
        if (token === undefined) throw new DomainError('auth.invalid', msg('account.signInExpired'));
        await sentCodes.accept(cause, token);
        await sessions.end(asking, cause.requestId);
        await logins.succeeded(account);
        return answerWith(response, { token, mustEnrol: !session.isCodeEnough });
      });
    },
  });
};
