/**
 * Lets a connection string stand for a route that a driver cannot open itself, such as SSH or a site agent. The string carries a
 * token that is valid in this process only. Its host stays as written, so TLS still verifies the database's own certificate.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect, type TcpNetConnectOpts } from 'node:net';
import type { Duplex } from 'node:stream';
import { msg } from '@perennial/messages/message';
import { linkDown } from '../source-error.ts';
import { directLink, type Link } from './tls.ts';

export type Endpoint = { host: string; port: number };

/** `database` is set if an agent can verify that the session uses no other. */
export type AgentEndpoint = Endpoint & { database?: string | undefined };

/** Returns a stream that is already connected to the database. */
export type Dial = () => Promise<Duplex>;

/** `tunnel`: through SSH or a site agent. */
type Route = { dial: Dial; kind: 'direct' | 'tunnel' };

const marker = '#route=';
const tokens = new Map<string, string>();
const routes = new Map<string, Route>();

const routeOf = (connectionString: string): Route | undefined =>
  routes.get(connectionString.split(marker).at(-1) ?? '');

export const isTunnelled = (connectionString: string): boolean =>
  routeOf(connectionString)?.kind === 'tunnel';

/** A route replaces an earlier one with the same `key`, which keeps their number bounded. */
export const routed = (
  connectionString: string,
  key: string,
  dial: Dial,
  kind: Route['kind'] = 'direct',
): string => {
  const token = tokens.get(key) ?? randomUUID();
  tokens.set(key, token);
  routes.set(token, { dial, kind });
  return connectionString + marker + token;
};

export const dialHost = async (options: TcpNetConnectOpts): Promise<Duplex> => {
  const socket = connect({
    noDelay: true,
    keepAlive: true,
    timeout: 10_000,
    autoSelectFamily: true,
    ...options,
  });
  socket.once('timeout', () => socket.destroy(linkDown(msg('source.unreachable'))));
  await once(socket, 'connect');
  return socket.setTimeout(0);
};

/**
 * Connects by the string's route, or else to `endpoint`. Undefined for a Unix socket, which has no endpoint and is
 * opened by the driver. Drivers ignore the fragment that holds the token.
 */
export const dialRoute = async (
  connectionString: string,
  endpoint: Endpoint | undefined,
  timeout: number,
): Promise<Link | undefined> => {
  const route = routeOf(connectionString);
  if (!route) return endpoint && directLink(await dialHost({ ...endpoint, timeout }));
  const stream = await route.dial();
  return route.kind === 'direct' ? directLink(stream) : { stream, isPublic: false };
};

export const addressText = ({ host, port }: Endpoint): string =>
  `${host.includes(':') ? `[${host}]` : host}:${port}`.toLowerCase();
