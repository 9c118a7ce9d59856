/** Sends a probe's request and follows redirects. Every hop passes the address guard. */
import { unescape as unescapeUrl } from 'node:querystring';
import { probeLimits } from '@perennial/domain/prevention/probe/rules';
import { type Answer, callSite } from '../http/call.ts';
import type { PreparedRequest } from './http-request.ts';

type Options = {
  allow: readonly string[];
  /** For all hops together. */
  timeoutMs: number;
  follow: boolean;
  ca?: string | undefined;
  staysOnOrigin?: boolean | undefined;
  /** Called with false at each redirect, and with true once a host has accepted the connection. */
  onConnection?: (isConnected: boolean) => void;
};

export const isRedirect = (status: number): boolean => [301, 302, 303, 307, 308].includes(status);

// A connection of its own, so that a server that no longer accepts any is seen to fail.
const defaultHeaders = { 'user-agent': 'perennial-check/1', 'connection': 'close' };

/** Another origin gets none of the probe's headers and no secret. */
const redirected = (request: PreparedRequest, status: number, from: URL, to: URL): PreparedRequest => {
  const { method, mask } = request;
  const becomesGet = status === 303 ? method !== 'HEAD' : status < 303 && method === 'POST';
  const { 'content-type': contentType, ...others } = request.headers;
  const next: PreparedRequest = becomesGet ? { method: 'GET', headers: others, mask } : request;
  if (to.origin === from.origin) return next;
  const sent = [to.href, unescapeUrl(to.href), ...to.searchParams.values(), next.body ?? ''];
  if (sent.some((text) => mask(text) !== text))
    throw new Error(
      `The redirect to ${to.origin} was not followed, because it would send a secret to another origin.`,
    );
  return { ...next, headers: next.body !== undefined && contentType ? { 'content-type': contentType } : {} };
};

/** Returns the last response. After too many redirects, that is itself a redirect. */
export const fetchPage = async (
  start: URL,
  first: PreparedRequest,
  { allow, timeoutMs, follow, ca, staysOnOrigin, onConnection }: Options,
): Promise<Answer & { url: URL }> => {
  const deadline = performance.now() + timeoutMs;
  // Login pages often redirect until their session cookie comes back.
  const cookies = new Map<string, Map<string, string>>();
  let [url, request] = [start, first];
  for (let hops = 0; ; hops += 1) {
    const jar = cookies.get(url.origin) ?? new Map<string, string>();
    const cookie = [request.headers.cookie, ...jar.values()].filter(Boolean).join('; ');
    const response = await callSite(url, {
      method: request.method,
      headers: { ...defaultHeaders, ...request.headers, ...(cookie && { cookie }) },
      body: request.body,
      timeoutMs: Math.max(1, Math.ceil(deadline - performance.now())),
      allow,
      ca,
      onConnected: () => onConnection?.(true),
    });
    const { location, 'set-cookie': received = [] } = response.headers;
    // Node reads headers as Latin-1, but servers write paths in UTF-8.
    const next = location && URL.parse(Buffer.from(location, 'latin1').toString(), url.href);
    if (!follow || !isRedirect(response.status) || !next || hops === probeLimits.redirects)
      return { ...response, url };
    if (staysOnOrigin && next.origin !== start.origin)
      throw new Error(`The redirect to ${next.origin} was not followed, because it leaves the scratch copy.`);
    for (const line of received) jar.set(line.replace(/=.*/, ''), line.replace(/;.*/, ''));
    cookies.set(url.origin, jar);
    onConnection?.(false);
    request = redirected(request, response.status, url, next);
    url = next;
  }
};
