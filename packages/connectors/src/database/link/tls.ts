/** A direct connection to a public address uses verified TLS, unless its URL chooses another mode. */
import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { isPublicAddress } from '@perennial/domain/platform/net/address';
import { msg } from '@perennial/messages/message';
import { setupFault } from '../source-error.ts';

/** A stream that is connected to a database. `isPublic`: it crosses the internet unprotected. */
export type Link = { stream: Duplex; isPublic: boolean };

/** Uses the address that was reached, so that a second DNS lookup cannot give another answer. */
export const directLink = (stream: Duplex): Link => ({
  stream,
  isPublic: stream instanceof Socket && isPublicAddress(stream.remoteAddress ?? ''),
});

export const needsVerifiedTls = (url: string, link: Link | undefined): boolean =>
  link?.isPublic === true && !/[?&]ssl(-?mode)?=[^&#]/.test(url);

const options = {
  postgres: { plain: 'sslmode=disable', unverified: 'sslmode=no-verify' },
  mysql: { plain: 'ssl-mode=DISABLED', unverified: 'ssl-mode=REQUIRED' },
};

/** Says why TLS was demanded and what to do. Any other error is returned as it is. */
export const explainTlsFailure = (error: unknown, engine: 'postgres' | 'mysql'): unknown => {
  const text = error instanceof Error ? error.message : '';
  // Neither driver has an error code that tells these causes from a broken connection.
  if (/does not support (SSL|secure) connection/.test(text))
    return setupFault(msg('link.noTls', { option: options[engine].plain }));
  return /certificate/.test(text)
    ? setupFault(msg('link.unverified', { option: options[engine].unverified }))
    : error;
};
