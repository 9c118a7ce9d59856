import type { OpenChannel } from '@perennial/domain/channel/schema';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { GuardedFetch } from '../guarded-fetch.ts';
import { MailboxError } from './mailbox-error.ts';

const tokenResponse = z
  .object({ access_token: z.string(), error: z.string(), error_description: z.string() })
  .partial();

/** With the refresh token if the channel has one, and otherwise as the application itself (RFC 6749, sections 6 and 4.4). */
export const accessToken = async (
  tokenUrl: string,
  { settings, credentials }: OpenChannel<'imap'>,
  fetch: GuardedFetch,
): Promise<string> => {
  const { clientSecret, refreshToken } = credentials;
  if (!settings.clientId || !(clientSecret || refreshToken))
    throw new MailboxError(msg('email.oauthIncomplete'), true);
  const response = await fetch(tokenUrl, {
    method: 'POST',
    headers: { 'content-type': 'application/x-www-form-urlencoded', 'accept': 'application/json' },
    body: new URLSearchParams({
      client_id: settings.clientId,
      ...(refreshToken
        ? { grant_type: 'refresh_token', refresh_token: refreshToken }
        : { grant_type: 'client_credentials' }),
      ...(clientSecret && { client_secret: clientSecret }),
      ...(settings.scope && { scope: settings.scope }),
    }),
  });
  // An error page is no JSON; its status is reported below.
  const body = tokenResponse.safeParse(await response.json().catch(() => undefined)).data;
  if (response.ok && body?.access_token) return body.access_token;
  const detail = body?.error_description ?? body?.error ?? `HTTP ${response.status}`;
  throw new MailboxError(msg('email.tokenRefused', { detail }), [400, 401].includes(response.status));
};
