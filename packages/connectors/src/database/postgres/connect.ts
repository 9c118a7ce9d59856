import type { Duplex } from 'node:stream';
import pg from 'pg';
import type { Endpoint } from '../link/dial.ts';
import { explainTlsFailure, type Link, needsVerifiedTls } from '../link/tls.ts';

/** pg expects a socket that it has yet to connect. */
const asUnconnected = (stream: Duplex): Duplex =>
  Object.assign(stream, {
    connect: () => queueMicrotask(() => stream.emit('connect')),
    setNoDelay: () => stream,
    setKeepAlive: () => stream,
  });

/** Opens every PostgreSQL connection. `dial` gets no endpoint for a Unix socket. */
export const connectPostgres = async (
  config: pg.ClientConfig & { connectionString: string },
  dial: (endpoint: Endpoint | undefined) => Promise<Link | undefined>,
): Promise<pg.Client> => {
  // The driver's own reading of the string, whose options may name the host.
  const { host, port } = new pg.Client(config);
  const link = await dial(host.startsWith('/') ? undefined : { host, port });
  const needsTls = needsVerifiedTls(config.connectionString, link);
  const client = new pg.Client({
    ...config,
    ...(link && { stream: () => asUnconnected(link.stream) }),
    ...(needsTls && { ssl: true }),
  });
  // Prevents an unhandled error event on an idle connection; the next query rejects anyway.
  client.on('error', () => undefined);
  try {
    await client.connect();
  } catch (error) {
    link?.stream.destroy();
    throw needsTls ? explainTlsFailure(error, 'postgres') : error;
  }
  return client;
};
