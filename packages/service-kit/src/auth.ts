/** Authentication: turns an API key or a session into the request's scope. */

import { DomainError } from '@perennial/domain/errors';
import { listedAt } from '@perennial/domain/platform/access/site-contact';
import { isCustomerRole, type Role, type Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { MiddlewareHandler } from 'hono';
import type { AppEnv } from './app-env.ts';
import { credentialOf, requireOwnOrigin } from './credential.ts';

export type KnownKey = {
  id: string;
  tenant: string;
  customer?: string;
  role: Role;
  name?: string;
  person?: string;
  authorised?: object;
  setup?: true;
  channel?: string;
  feed?: true;
  isFeeHidden?: true;
  expiresAt: number;
  revokedAt?: number;
};

/** A session as the store returns it for its token. */
export type AskingSession = {
  tenant: string;
  customer?: string;
  person: string;
  /** The roles that are valid now, with the active one first. */
  roles: readonly Role[];
  isFeeHidden?: true;
  clerk?: { name: string; email: string; phone?: string; sites?: readonly string[] };
  /** Whether the account has a second factor. */
  enrolled: boolean;
  /** The earlier of its idle timeout and its absolute expiry; epoch ms. */
  endsAt: number;
  revokedAt?: number;
};

export type AuthDeps = {
  findKey: (secret: string) => Promise<KnownKey | undefined>;
  /** Absent in a service that takes only API keys. */
  findSession?: (token: string, isBackground: boolean) => Promise<AskingSession | undefined>;
  /** The origins of our own pages, such as `https://console.example`. */
  origins?: readonly string[];
  now: () => number;
};

const keyPrefix = 'pk_';

const refuseUnbound = (customer: string | undefined, role: Role): void => {
  // A customer role without a customer would see every customer's data.
  if (isCustomerRole(role) && customer === undefined)
    throw new DomainError('auth.invalid', msg('auth.noCustomer'));
};

const ofKey = (key: KnownKey | undefined, now: number): Omit<Scope, 'requestId'> => {
  if (!key || key.feed || key.revokedAt !== undefined)
    throw new DomainError('auth.invalid', msg('auth.unknownCredential'));
  if (key.expiresAt <= now) throw new DomainError('auth.expired', msg('auth.keyExpired'));
  refuseUnbound(key.customer, key.role);
  return {
    tenant: key.tenant,
    ...(key.customer === undefined ? {} : { customer: key.customer }),
    ...(key.isFeeHidden && { isFeeHidden: true }),
    ...(key.setup ? { setupKey: true } : {}),
    ...(key.channel === undefined ? {} : { channelKey: key.channel }),
    ...((key.person ?? key.customer) === undefined
      ? {}
      : { key: { id: key.id, name: key.name ?? key.id, authorised: key.authorised !== undefined } }),
    actor: {
      id: key.person ?? key.id,
      kind: isCustomerRole(key.role) ? 'customer' : key.person === undefined ? 'key' : 'person',
      role: key.role,
    },
  };
};

/** @throws DomainError `auth.expired` or, if it was revoked, `auth.invalid`. */
export const refuseEnded = (
  { revokedAt, endsAt }: Pick<AskingSession, 'revokedAt' | 'endsAt'>,
  now: number,
): void => {
  if (revokedAt !== undefined) throw new DomainError('auth.invalid', msg('auth.sessionRevoked'));
  if (endsAt <= now) throw new DomainError('auth.expired', msg('auth.sessionExpired'));
};

const ofSession = (session: AskingSession, now: number): Omit<Scope, 'requestId'> => {
  refuseEnded(session, now);
  const { tenant, person, roles, enrolled, clerk } = session;
  if (!enrolled) throw new DomainError('auth.forbidden', msg('auth.secondFactorRequired'));
  // A person of a customer never acts for the vendor, nor the other way round.
  const bound = roles.filter((role) => isCustomerRole(role) === (session.customer !== undefined));
  const [role] = bound;
  if (role === undefined) throw new DomainError('auth.forbidden', msg('auth.noRole'));
  return {
    tenant,
    ...(session.customer === undefined ? {} : { customer: session.customer }),
    ...(session.isFeeHidden && { isFeeHidden: true }),
    ...(clerk && { contacts: { email: clerk.email, ...(clerk.phone && { phone: clerk.phone }) } }),
    ...(clerk && listedAt(clerk)),
    actor: {
      id: person,
      kind: isCustomerRole(role) ? 'customer' : 'person',
      role,
      roles: bound,
      ...(clerk && { name: clerk.name }),
    },
  };
};

export const authenticate =
  ({ findKey, findSession, origins = [], now }: AuthDeps): MiddlewareHandler<AppEnv> =>
  async (c, next) => {
    const credential = credentialOf(c);
    if (!credential) throw new DomainError('auth.missing', msg('auth.credentialMissing'));
    requireOwnOrigin(c, credential, origins);
    // A key is never taken from a cookie.
    const asKey = credential.via === 'header' && (credential.text.startsWith(keyPrefix) || !findSession);
    const session = asKey
      ? undefined
      : await findSession?.(credential.text, c.req.header('X-Background') !== undefined);
    const found = session
      ? ofSession(session, now())
      : ofKey(credential.via === 'header' ? await findKey(credential.text) : undefined, now());
    c.set('scope', { ...found, requestId: c.get('requestId') });
    await next();
  };
