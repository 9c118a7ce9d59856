/** What the person behind a mailed link does with it: choose the password of a new account, or a new one. */

import type { Person } from '@perennial/domain/customers/register/schema';
import { DomainError } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { msg } from '@perennial/messages/message';
import { locales } from '@perennial/messages/translate';
import { route } from '@perennial/service-kit/route';
import type { Link } from '@perennial/store/platform/identity/link';
import type { Cause } from '@perennial/store/platform/identity/port';
import { z } from 'zod';
import { acknowledgeNotice, noticeLines } from '../../../people/actions/signing-notice.ts';
import { refuseCommonPassword } from '../common-password.ts';
import { assertionShape } from '../passkeys/assertion.ts';
import { factorsOf, requireFactor } from '../recovery/factors.ts';
import { codeBody } from './attempt.ts';
import type { AuthDeps, AuthRoutes } from './auth-routes.ts';
import { notifyOfChange } from './password-notice.ts';
import { remember } from './sign-in-options.ts';

export const newPassword = z
  .string()
  .min(12, rule('input.minLength', { min: 12 }))
  .max(128);

const body = z.strictObject({
  token: z.string().min(20).max(200),
  password: newPassword,
  acknowledged: z
    .boolean()
    .optional()
    .describe('The invited owner has acknowledged the notice on signatures'),
  code: codeBody.shape.code.optional().describe('For a forgotten password: the authenticator’s code'),
  assertion: assertionShape.optional().describe('In place of `code`; see /auth/sign-in/passkey/options'),
});

const over = (): DomainError => new DomainError('auth.expired', msg('account.linkExpired'));

/** While a person is being erased, and ever after. */
const refuseErased = async ({ erasures }: AuthDeps['store'], { tenant, person }: Link): Promise<void> => {
  const state = (await erasures.get({ tenant }, person))?.state;
  if (state !== undefined && state !== 'asked' && state !== 'cancelled')
    throw new DomainError('erasure.conflict', msg('erasure.final', { person }));
};

/** The account exists before the link is used, and gets its login after: who dies in between is invited anew. */
const acceptInvitation = async (
  { store, identity }: AuthDeps,
  link: Link,
  cause: Cause,
  given: z.output<typeof body>,
): Promise<string> => {
  const { logins, links } = store.identity;
  const { person, email, customer, tenant } = link;
  if (await logins.byEmail(email))
    throw new DomainError('identity.conflict', msg('account.emailTakenSignIn', { email }));
  await refuseErased(store, link);
  const account = await identity.accounts.create({ email, name: person, password: given.password });
  const earlier = await logins.ofPerson(tenant, person);
  if (!(await links.use(given.token, cause.requestId))) throw over();
  await logins.attach(cause, {
    account,
    person,
    email,
    ...(customer === undefined ? {} : { customer }),
    // Else an administrator could invite an address of his own to be a person who signs.
    ...(earlier.length === 0
      ? {}
      : {
          signingSuspended: {
            since: link.createdAt,
            by: link.createdBy,
            reason: 'a second account of the person',
          },
        }),
  });
  return account;
};

const choosePassword = async (
  { store, identity }: AuthDeps,
  account: string,
  cause: Cause,
  given: z.output<typeof body>,
): Promise<string> => {
  if (!(await store.identity.links.use(given.token, cause.requestId))) throw over();
  await identity.accounts.setPassword(account, given.password);
  await store.identity.logins.changed(cause, account, 'passwordChosen');
  await store.identity.sessions.revokeAll(cause, account, 'a new password');
  await identity.accounts.deleteSessions(account);
  return account;
};

const invitedOwner = async (
  { store }: AuthDeps,
  { tenant, customer, person, purpose }: Link,
): Promise<Person | undefined> =>
  purpose === 'invitation' && customer
    ? store.identity.grants.listedOwner(tenant, customer, person)
    : undefined;

export const acceptLinkRoute: AuthRoutes = (app, deps) => {
  const { store, now, identity } = deps;
  const requireLink = async (token: string): Promise<Link> => {
    const link = await store.identity.links.find(token);
    if (!link || link.usedAt !== undefined || link.expiresAt <= now()) throw over();
    return link;
  };
  route(app, {
    method: 'post',
    path: '/auth/links/inspect',
    permission: { public: 'needs the token of an emailed link' },
    summary: 'Check an emailed link without using it',
    tag: 'Sign-in',
    body: body.pick({ token: true }),
    response: z.object({
      notice: z
        .record(z.enum(locales), z.array(z.string()))
        .optional()
        .describe('What an invited owner acknowledges in order to sign'),
      factors: z
        .object({ totp: z.boolean(), passkey: z.boolean() })
        .optional()
        .describe('Present if the link needs a second factor: those that the account has'),
    }),
    handle: async (c, { readBody, respond }) => {
      const link = await requireLink((await readBody()).token);
      const { tenant, purpose, account = '' } = link;
      remember(c, 'vendor', tenant);
      const login = purpose === 'recovery' ? await store.identity.logins.get(account) : undefined;
      const notice = (await invitedOwner(deps, link)) && {
        'zh-CN': noticeLines('zh-CN'),
        en: noticeLines('en'),
      };
      return respond({ notice, factors: login && (await factorsOf(deps, login)) });
    },
  });
  route(app, {
    method: 'post',
    path: '/auth/links/accept',
    permission: { public: 'needs the token of an emailed link' },
    summary: 'Set a password with an emailed link',
    description: 'Then sign in and set up a second factor.',
    tag: 'Sign-in',
    body,
    response: z.object({ person: z.string(), account: z.string(), email: z.string() }),
    handle: async (c, { readBody, respond }) => {
      const given = await readBody();
      const link = await requireLink(given.token);
      await refuseCommonPassword('/password', given.password, link);
      const { tenant, person, customer } = link;
      const cause: Cause = {
        tenant,
        actor: { id: person, kind: customer === undefined ? 'person' : 'customer' },
        requestId: c.get('requestId'),
      };
      // Twice at once, the second finds the link used.
      const account = await identity.serially(`${tenant}/${person}`, async () => {
        if (link.account === undefined) return acceptInvitation(deps, link, cause, given);
        if (link.purpose === 'recovery') await requireFactor(deps, link.account, given, cause.requestId);
        return choosePassword(deps, link.account, cause, given);
      });
      const owner = given.acknowledged && (await invitedOwner(deps, link));
      if (owner) await acknowledgeNotice(deps, cause, owner);
      if (link.purpose === 'recovery') await notifyOfChange(deps, { session: { ...link, account }, cause });
      return respond({ person, account, email: link.email });
    },
  });
};
