/** Not `undici`: its `fetch` refuses ports that sites use, such as 10080, and its `request` fails on raw deflate. */
import { lookup } from 'node:dns';
import { request as http, type IncomingMessage } from 'node:http';
import { request as https } from 'node:https';
import { destinationOf } from '@perennial/domain/platform/net/destination';
import { guardedLookup } from '@perennial/domain/platform/net/guarded-lookup';
import { type Body, readBody } from './body.ts';

export type Call = {
  method: string;
  headers: Record<string, string>;
  body?: string | undefined;
  /** For the whole of it, the answer's body included. */
  timeoutMs: number;
  /** Internal hosts and networks that may be called; see `domain/platform/net`. */
  allow: readonly string[];
  /** Replaces the trusted certificate authorities. */
  ca?: string | undefined;
  /** Told once somebody at the other end has taken the call. */
  onConnected?: () => void;
};

export type Answer = Body & { status: number; headers: IncomingMessage['headers'] };

const answered = (
  url: URL,
  { method, headers, body, timeoutMs, allow, ca, onConnected }: Call,
): Promise<IncomingMessage> => {
  const found = destinationOf(url.href, allow, 'PERENNIAL_SITE_ALLOW');
  if ('fault' in found) throw new Error(found.fault.message);
  const send = url.protocol === 'https:' ? https : http;
  return new Promise((resolve, reject) => {
    const request = send(
      url,
      {
        method,
        headers: body === undefined ? headers : { ...headers, 'content-length': Buffer.byteLength(body) },
        ...(ca && { ca }),
        signal: AbortSignal.timeout(timeoutMs),
        lookup: guardedLookup(found, (host, done) => lookup(host, { all: true }, done)),
      },
      resolve,
    );
    if (onConnected)
      request.once('socket', (socket) =>
        socket.connecting ? socket.once('connect', onConnected) : onConnected(),
      );
    // Stays: what breaks while the body comes is told by the body.
    request.on('error', reject);
    request.end(body);
  });
};

/**
 * One call, to nowhere the operator has not opened: the address is judged when it is dialled. Redirects are not
 * followed, the first megabyte of the answer is read. Rejects with the reason when there is no whole answer in time.
 */
export const callSite = async (url: URL, call: Call): Promise<Answer> => {
  const response = await answered(url, call);
  return { status: response.statusCode ?? 0, headers: response.headers, ...(await readBody(response)) };
};
