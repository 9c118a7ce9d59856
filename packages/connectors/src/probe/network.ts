/** Probes of HTTP, TCP, certificates and Prometheus. */
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { isAddress } from '@perennial/domain/net/address';
import type { Probe } from '@perennial/domain/probe/rules';
import { evidenceOf } from '../evidence.ts';
import { callSite } from '../http/call.ts';
import { shownUrl, targetUrl } from '../http/target.ts';
import { GuardedSocket } from '../sql/guarded-socket.ts';
import { queryPrometheus } from '../upgrade/health/prometheus.ts';
import { type Finding, numberIn, type ProbeSite } from './port.ts';

type Of<How extends Probe['how']> = Probe & { how: How };

export const probeHttp = async (
  { url: given, expectStatus, expectText, timeoutMs }: Of<'http'>,
  site: ProbeSite,
): Promise<Finding> => {
  const url = targetUrl(given, site.url === undefined ? {} : { url: site.url });
  // A connection of its own, so that a server that no longer accepts any is seen to fail.
  const headers = { 'user-agent': 'perennial-check/1', 'connection': 'close' };
  const { status, body } = await callSite(url, { method: 'GET', headers, timeoutMs, allow: site.allow });
  const seen = `GET ${shownUrl(url)} returned ${status}`;
  if (status !== expectStatus)
    return {
      outcome: 'failed',
      evidence: evidenceOf(`${seen}, expected ${expectStatus}`, body.slice(0, 300)),
    };
  return expectText === undefined || body.includes(expectText)
    ? { outcome: 'ok', evidence: seen }
    : { outcome: 'failed', evidence: evidenceOf(`${seen} without the text "${expectText}"`) };
};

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
      evidence: `The certificate of ${host} is valid until ${until.toISOString()}`,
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
      ? { outcome: 'ok', evidence: `${host}:${port} accepts connections` }
      : await certificateOf(socket, host, signal);
  } finally {
    socket.destroy();
  }
};

/** A query without exactly one number says nothing about the site. */
export const probePrometheus = async (
  { query, timeoutMs }: Of<'promql'>,
  { prometheus, allow }: ProbeSite,
): Promise<Finding> => {
  const { value, evidence } = await queryPrometheus(query, prometheus, { allow, timeoutMs });
  return value === undefined
    ? { outcome: 'refused', evidence }
    : { outcome: 'ok', ...numberIn(value), evidence };
};
