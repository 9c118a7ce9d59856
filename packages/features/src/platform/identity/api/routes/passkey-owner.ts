/** Whose passkeys a request is about: the account of a session that is signed in with every factor. */

import { DomainError } from '@perennial/domain/errors';
import { systemActor } from '@perennial/domain/scope/rules';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import { readerLocale } from '@perennial/messages/translate';
import type { AppEnv } from '@perennial/service-kit/app-env';
import type { Cause, KnownSession, PasskeyMail } from '@perennial/store/platform/identity/port';
import type { Context } from 'hono';
import { askingSession } from './asker.ts';
import type { AuthDeps } from './auth-routes.ts';

export type Owner = { session: KnownSession; cause: Cause };
export type AccountHolder = {
  session: Pick<KnownSession, 'tenant' | 'customer' | 'person' | 'account'>;
  cause: Cause;
};

export const ownerOf = (c: Context<AppEnv>, session: KnownSession): Owner => {
  const { tenant, person, customer } = session;
  const kind = customer === undefined ? 'person' : 'customer';
  return { session, cause: { tenant, actor: { id: person, kind }, requestId: c.get('requestId') } };
};

/** @throws DomainError `auth.*` */
export const passkeyOwner = async (c: Context<AppEnv>, deps: AuthDeps): Promise<Owner> => {
  const { session } = await askingSession(c, deps);
  if (!session.enrolled) throw new DomainError('auth.forbidden', msg('auth.secondFactorRequired'));
  return ownerOf(c, session);
};

/** The register says how to speak to the person; the address is the login's own, which the register does not change. */
export const mailOf = async (
  { store }: AuthDeps,
  { session: { person, account, tenant }, cause }: AccountHolder,
): Promise<PasskeyMail> => {
  const login = await store.identity.logins.get(account);
  if (!login) throw new DomainError('auth.invalid', msg('account.noLogin'));
  const known = await store.registers.get({ ...cause, tenant, actor: systemActor }, 'people', person);
  return {
    email: login.email,
    name: known?.name ?? person,
    locale: readerLocale(known),
    timeZone: known?.timeZone ?? defaultTimeZone,
  };
};
