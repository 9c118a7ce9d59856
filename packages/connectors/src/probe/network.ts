/** Probes of TCP ports and certificates. */

import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { isAddress } from '@perennial/domain/platform/net/address';
import type { Probe } from '@perennial/domain/prevention/probe/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import { GuardedSocket } from '../sql/guarded-socket.ts';
import type { Finding, ProbeSite } from './port.ts';

type Of<How extends Probe['how']> = Probe & { how: How };

export const hostOf = (host: string, { url }: Pick<ProbeSite, 'url'>): string => {
  if (host !== 'site') return host;
  if (url === undefined) throw new Error("The host `site` needs the site's url, and the site has none");
  return new URL(url).hostname.replace(/^\[|\]$/g, '');
};

const certificateOf = async (socket: Socket, host: string, signal: AbortSignal): Promise<Finding> => {
  // An internal authority is usual at a site. Only the expiry is judged, and nothing is sent.
  const tls = connectTls({
    socket,
    rejectUnauthorized: false,
    ...(!isAddress(host) && { servername: host }),
  });
  try {
    await once(tls, 'secureConnect', { signal });
    const until = new Date(tls.getPeerCertificate().valid_to);
    const value = Math.floor((until.getTime() - Date.now()) / 86_400_000);
    return {
      outcome: value < 0 ? 'failed' : 'ok',
      value,
      ...asEvidence(msg('probe.certificate', { host, until: until.toISOString() })),
    };
  } finally {
    tls.destroy();
  }
};

export const probeSocket = async (
  { how, host: given, port, timeoutMs }: Of<'tcp' | 'certificate'>,
  site: ProbeSite,
): Promise<Finding> => {
  const host = hostOf(given, site);
  const signal = AbortSignal.timeout(timeoutMs);
  const socket = new GuardedSocket({ allow: site.allow, trusted: false });
  try {
    await once(socket.connect(port, host), 'connect', { signal });
    return how === 'tcp'
      ? { outcome: 'ok', ...asEvidence(msg('probe.portOpen', { address: `${host}:${port}` })) }
      : await certificateOf(socket, host, signal);
  } finally {
    socket.destroy();
  }
};
