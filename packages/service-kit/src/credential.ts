/** Reads a request's credential: an API key or a session token, from a header or a cookie. */

import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { Context } from 'hono';
import { getCookie } from 'hono/cookie';

export const cookiePrefix = 'perennial';
/** Browsers accept the `__Secure-` cookie only over HTTPS. */
const cookieNames = [`__Secure-${cookiePrefix}.session_token`, `${cookiePrefix}.session_token`];

export type Credential = { text: string; via: 'header' | 'cookie' };

/** The cookie is `{token}.{signature}`; the token alone is the secret, and is looked up by its hash. */
const tokenOf = (cookie: string): string => cookie.slice(0, Math.max(0, cookie.lastIndexOf('.')));

/**
 * A header takes precedence over a cookie.
 * @throws DomainError `auth.invalid` for a malformed header.
 */
export const credentialOf = (c: Context): Credential | undefined => {
  const header = c.req.header('Authorization');
  if (header) {
    const [, text] = /^Bearer ([\w.~+/=-]{10,200})$/i.exec(header.trim()) ?? [];
    if (text === undefined) throw new DomainError('auth.invalid', msg('auth.malformedHeader'));
    return { text, via: 'header' };
  }
  const cookie = cookieNames.map((name) => getCookie(c, name)).find((value) => value !== undefined);
  return cookie === undefined ? undefined : { text: tokenOf(cookie), via: 'cookie' };
};

const reads = new Set(['GET', 'HEAD', 'OPTIONS']);

/**
 * CSRF protection: a write that is authenticated by a cookie must come from one of our own origins.
 * @throws DomainError `auth.forbidden`
 */
export const requireOwnOrigin = (c: Context, { via }: Credential, origins: readonly string[]): void => {
  if (via !== 'cookie' || reads.has(c.req.method)) return;
  const origin = c.req.header('Origin');
  if (origin === undefined || !origins.includes(origin))
    throw new DomainError('auth.forbidden', msg('auth.foreignOrigin'));
};
