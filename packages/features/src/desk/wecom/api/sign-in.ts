/** Sign-in from the WeCom workbench. WeCom takes the place of the password; the second factor is still asked for. */
import { randomBytes } from 'node:crypto';
import { DeliveryFailed } from '@perennial/channels/port';
import { urlAt } from '@perennial/channels/provider';
import { wecomApi } from '@perennial/channels/wecom/api';
import { memberOfCode } from '@perennial/channels/wecom/app';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import { DomainError, notFound } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { cookiePrefix, credentialOf } from '@perennial/service-kit/credential';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { deleteCookie, getCookie, setCookie } from 'hono/cookie';
import { z } from 'zod';
import { type AuthRoutes, isLocked, openFor, ownPage } from '../../../platform/identity/api/index.ts';
import { memberOf } from './member.ts';

const permission = { public: 'the user is not known yet' };
const tag = 'Sign-in';
const stateSeconds = 600;

const pathOf = ({ tenant, id }: { tenant: string; id: string }): string => `/auth/wecom/${tenant}/${id}`;

export const wecomSignInRoutes: AuthRoutes = (app, deps) => {
  const { store, now, identity, noteRefusal } = deps;
  const api = wecomApi(deps.webhookAllow, now);
  const { home } = identity.pages;
  const secure = deps.urls.self.startsWith('https://');
  const cookieName = `${secure ? '__Secure-' : ''}${cookiePrefix}.wecom`;
  const cookieOf = (channel: OpenChannel) =>
    ({ path: pathOf(channel), httpOnly: true, secure, sameSite: 'Lax' }) as const;

  const requireApp = async (c: Context<AppEnv>): Promise<OpenChannel<'wecom-app'>> => {
    const { tenant = '', channel: id = '' } = c.req.param();
    const channel = await store.channels.open({ tenant, id }, 'wecom-app');
    if (!channel?.enabled) throw notFound(msg('wecom.noChannel', { id }));
    return channel;
  };

  const pageOf = (next: string | undefined): string => ownPage(identity, next) ?? home;

  const isSignedIn = async (c: Context<AppEnv>, tenant: string): Promise<boolean> => {
    const token = credentialOf(c)?.text;
    const session = token === undefined ? undefined : await store.identity.sessions.find(token);
    return session?.tenant === tenant && session.revokedAt === undefined && session.endsAt > now();
  };

  route(app, {
    method: 'get',
    path: '/auth/wecom/:tenant/:channel',
    permission,
    tag,
    response: null,
    summary: 'Sign in with WeCom',
    query: z.object({ next: z.string().optional().describe('The console page to open afterwards') }),
    statuses: { 302: 'Redirect to WeCom, or to the console if already signed in' },
    handle: async (c) => {
      const channel = await requireApp(c);
      const next = pageOf(c.req.query('next'));
      if (await isSignedIn(c, channel.tenant)) return c.redirect(next);
      const state = randomBytes(16).toString('hex');
      setCookie(c, cookieName, `${state} ${next.slice(0, 1000)}`, {
        ...cookieOf(channel),
        maxAge: stateSeconds,
      });
      const { loginUrl, corpId, agentId } = channel.settings;
      // WeCom requires this order of parameters.
      const url = urlAt(loginUrl, '/connect/oauth2/authorize', {
        appid: corpId,
        redirect_uri: new URL(`${pathOf(channel)}/callback`, home).href,
        response_type: 'code',
        scope: 'snsapi_base',
        state,
        agentid: String(agentId),
      });
      return c.redirect(`${url.href}#wechat_redirect`);
    },
  });

  route(app, {
    method: 'get',
    path: '/auth/wecom/:tenant/:channel/callback',
    permission,
    tag,
    response: null,
    summary: 'Receive WeCom’s redirect',
    statuses: { 302: 'Redirect to the page that asks for the second factor' },
    handle: async (c) => {
      const channel = await requireApp(c);
      const scope: Scope = { tenant: channel.tenant, actor: systemActor, requestId: c.var.requestId };
      const refuse = async (
        reason: 'state' | 'failed' | 'unknown' | 'secondFactor' | 'locked',
        cause = '',
      ) => {
        const detail = { provider: channel.id, reason };
        await noteRefusal(scope, { kind: 'sign-in-refused', procedure: `${channel.id}:${reason}`, detail });
        const text =
          reason === 'failed' ? msg('wecom.signIn.failed', { reason: cause }) : msg(`wecom.signIn.${reason}`);
        throw new DomainError('auth.invalid', text);
      };
      const [state, next] = getCookie(c, cookieName)?.split(' ') ?? [];
      deleteCookie(c, cookieName, cookieOf(channel));
      if (!state || state !== c.req.query('state')) return refuse('state');
      const userId = await memberOfCode(api, channel, c.req.query('code') ?? '').catch((e: unknown) => {
        if (!(e instanceof DeliveryFailed)) throw e;
        return refuse('failed', e.message);
      });
      const member = userId ? await memberOf(deps, scope, userId) : undefined;
      const [login] = member ? await store.identity.logins.ofPerson(scope.tenant, member.person.id) : [];
      if (!login) return refuse('unknown');
      if (isLocked(login, now())) return refuse('locked');
      // Otherwise anyone who may edit a person's WeCom id could enrol a second factor for that person.
      if ((await identity.accounts.totpSecret(login.account)) === undefined) return refuse('secondFactor');
      const query = new URLSearchParams({ next: pageOf(next) });
      const secondFactorPage = new URL(`/sign-in?${query}#second-factor`, home).href;
      return openFor(
        c,
        deps,
        { account: login.account, mfa: false },
        { home: pageOf(next), secondFactorPage },
      );
    },
  });
};
