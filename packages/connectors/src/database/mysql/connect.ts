import { once } from 'node:events';
import { isIP } from 'node:net';
import { msg } from '@perennial/messages/message';
import type { Connection, ConnectionOptions } from 'mysql2';
import type { Endpoint } from '../link/dial.ts';
import { explainTlsFailure, type Link, needsVerifiedTls } from '../link/tls.ts';
import { setupFault } from '../source-error.ts';
import { addressOf } from './address.ts';

/** Opens every MySQL and MariaDB connection. `dial` gets no endpoint for a Unix socket. */
export const connectMysql = async (
  url: string,
  options: ConnectionOptions,
  dial: (endpoint: Endpoint | undefined) => Promise<Link | undefined>,
): Promise<Connection> => {
  const address = addressOf(url);
  const { host = '', port = 3306, socketPath } = address;
  const { default: mysql } = await import('mysql2');
  const link = await dial(socketPath === undefined ? { host, port } : undefined);
  const needsTls = needsVerifiedTls(url, link);
  try {
    if (needsTls && isIP(host)) throw setupFault(msg('link.publicIp'));
    const connection = mysql.createConnection({
      ...address,
      ...options,
      stream: link?.stream,
      // Without TLS, MySQL 8 takes a first login only with the password encrypted to the server's key.
      allowPublicKeyRetrieval: true,
      ...(needsTls && { ssl: { rejectUnauthorized: true, verifyIdentity: true } }),
    });
    // Prevents an unhandled error event on an idle connection; the next query rejects anyway.
    connection.on('error', () => undefined);
    await once(connection, 'connect');
    return connection;
  } catch (error) {
    link?.stream.destroy();
    throw needsTls ? explainTlsFailure(error, 'mysql') : error;
  }
};
