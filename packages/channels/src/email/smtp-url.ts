/** Reads `SMTP_URL`, whose query may ask for an OAuth2 login. */
import { once } from 'node:events';
import { connect, type Socket, type TcpNetConnectOpts } from 'node:net';
import { mailPresets, presetTokenUrl } from '@perennial/domain/desk/channel/mail-providers';
import { isPublicAddress } from '@perennial/domain/platform/net/address';
import { type ConnectionUrlOptions, parseConnectionUrl } from 'nodemailer/lib/shared';
import type { SMTPTransportGetSocket } from 'nodemailer/lib/smtp-transport';
import type { XOAuth2ProvisionCallback } from 'nodemailer/lib/xoauth2';
import { guardedFetch } from '../guarded-fetch.ts';
import { accessToken, type OAuthClient } from './oauth.ts';

type OAuthLogin = OAuthClient & { user: string; tokenUrl: string };

type OAuthOptions = { type: 'OAuth2'; user: string; provisionCallback: XOAuth2ProvisionCallback };

type SmtpConnection = {
  requireTLS: true;
  getSocket?: SMTPTransportGetSocket;
  auth?: ConnectionUrlOptions['auth'] | OAuthOptions;
};

type Dial = (options: TcpNetConnectOpts) => Socket;

const oauthParameters = ['clientId', 'clientSecret', 'refreshToken', 'directoryId', 'tokenUrl', 'scope'];

/** With OAuth2, `url` is returned without the login. @throws Error that names the missing parameter */
export const parseSmtpUrl = (given: string): { url: string; oauth?: OAuthLogin } => {
  const url = URL.parse(given);
  if (!url || !oauthParameters.some((name) => url.searchParams.has(name))) return { url: given };
  const query = Object.fromEntries(url.searchParams);
  const { clientId, clientSecret, refreshToken, directoryId } = query;
  const preset = Object.values(mailPresets).find(
    ({ oauth }) => oauth?.smtpHost === url.hostname.toLowerCase(),
  );
  const tokenUrl = query.tokenUrl ?? (preset && presetTokenUrl(preset, directoryId));
  const user = decodeURIComponent(url.username);
  if (!user || url.password)
    throw new Error('OAuth2 needs the mailbox as the user, and no password: smtp://desk%40example.com@host');
  if (!clientId || !(clientSecret || refreshToken))
    throw new Error('OAuth2 needs the parameter clientId, and clientSecret or refreshToken');
  if (!tokenUrl || !/^https?:$/.test(URL.parse(tokenUrl)?.protocol ?? ''))
    throw new Error('OAuth2 needs the parameter directoryId for Microsoft 365, or else a valid tokenUrl');
  url.username = '';
  for (const name of oauthParameters) url.searchParams.delete(name);
  const scope = query.scope ?? preset?.oauth?.scope;
  return { url: url.href, oauth: { user, tokenUrl, clientId, clientSecret, refreshToken, scope } };
};

/** Each new connection gets a new access token. */
const oauthOptions = (oauth: OAuthLogin): OAuthOptions => {
  // The operator chose this host, so it may be a private one.
  const fetch = guardedFetch({ allow: [new URL(oauth.tokenUrl).host], timeoutMs: 10_000 });
  const provisionCallback: XOAuth2ProvisionCallback = (_user, _renew, done) => {
    accessToken(oauth.tokenUrl, oauth, fetch).then((token) => done(null, token), done);
  };
  return { type: 'OAuth2', user: oauth.user, provisionCallback };
};

/** Connects first, so that the address that was reached decides whether TLS is required. */
const relaySocket =
  (dial: Dial): SMTPTransportGetSocket =>
  ({ host = 'localhost', port = 587, localAddress, connectionTimeout: timeout }, done) => {
    const socket = dial({ host, port: Number(port), localAddress, timeout });
    const giveUp = (): Socket => socket.destroy(new Error('Connection timeout'));
    once(socket.once('timeout', giveUp), 'connect').then(() => {
      socket.off('timeout', giveUp).setTimeout(0);
      done(null, { connection: socket, requireTLS: isPublicAddress(socket.remoteAddress ?? '') });
    }, done);
  };

/** Nodemailer's options for the server and login. Only a relay at a private address, without a login, may lack TLS. */
export const smtpConnection = (smtpUrl: string, dial: Dial = connect): SmtpConnection => {
  const { url, oauth } = parseSmtpUrl(smtpUrl);
  const given = parseConnectionUrl(url);
  const auth = oauth ? oauthOptions(oauth) : given.auth;
  const mayBePlain = !(auth || given.secure || given.requireTLS);
  return { ...given, auth, requireTLS: true, ...(mayBePlain && { getSocket: relaySocket(dial) }) };
};
