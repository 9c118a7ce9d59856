import { lookup } from 'node:dns/promises';
import type { Duplex } from 'node:stream';
import { isForbidden, isPublicAddress, isWithin } from '@perennial/domain/platform/net/address';
import { msg } from '@perennial/messages/message';
import { setupFault } from '../source-error.ts';
import { addressText, dialHost, type Endpoint } from './dial.ts';

/** `allowed` has hosts, `host:port`, networks, and `public` for every public address. It dials the addresses that it checked. */
export const dialAllowed = async (endpoint: Endpoint, allowed: readonly string[]): Promise<Duplex> => {
  const named = addressText(endpoint);
  const isNamed = allowed.some((one) => one !== 'public' && [one, `${one}:${endpoint.port}`].includes(named));
  const isAllowed = ({ address }: { address: string }): boolean =>
    !isForbidden(address) &&
    (isNamed || isWithin(address, allowed) || (allowed.includes('public') && isPublicAddress(address)));
  const addresses = await lookup(endpoint.host, { all: true });
  if (!addresses.every(isAllowed)) throw setupFault(msg('link.hostNotAllowed'));
  return dialHost({ ...endpoint, lookup: (_host, _options, done) => done(null, addresses) });
};
