import { setTimeout as delay } from 'node:timers/promises';
import { type CliFailure, exitCode, failure } from '../failure.ts';
import { parseJson } from '../json.ts';
import { locale, t } from '../language.ts';
import { failureOf, unreachable } from './problem.ts';

/** A file named on the command line, with its content type. */
export type NamedFile = { name: string; bytes: Uint8Array<ArrayBuffer>; type: string };

export type Request = {
  method?: string;
  /** Base URL of the service, e.g. http://localhost:4100 */
  base: string;
  /** Starts with a slash and is already URL-encoded. */
  path: string;
  query?: object;
  /** API key or session token. */
  key?: string;
  body?: unknown;
  /** Sent instead of `body`. */
  file?: NamedFile;
  idempotencyKey?: string;
  headers?: Record<string, string>;
  signal: AbortSignal;
};

export type Reply<Body> = { status: number; text: string; body: Body; cookies: string[] };

/** Sends a request once and returns the response, whatever its status. */
const fetchOnce = (request: Request): Promise<Response> => {
  const { method, base, path, query = {}, key, body, file, idempotencyKey, headers, signal } = request;
  const url = new URL(base.replace(/\/+$/, '') + path);
  for (const [name, value] of Object.entries(query))
    if (value !== undefined) url.searchParams.set(name, String(value));
  const type = file?.type ?? (body === undefined ? undefined : 'application/json');
  return fetch(url, {
    method,
    redirect: 'error',
    headers: {
      'accept': 'application/json',
      'accept-language': locale(),
      ...(key !== undefined && { authorization: `Bearer ${key}` }),
      ...(type !== undefined && { 'content-type': type }),
      ...(idempotencyKey !== undefined && { 'idempotency-key': idempotencyKey }),
      ...headers,
    },
    body: file?.bytes ?? JSON.stringify(body),
    signal,
  });
};

/** For downloads and streams: returns a successful response with its body unread. @throws CliFailure */
export const open = async (request: Request): Promise<Response> => {
  const response = await fetchOnce(request).catch((error: unknown) => {
    throw unreachable(request.base, error);
  });
  if (!response.ok) throw failureOf(response.status, await response.text());
  return response;
};

const replyOf = <Body>({ base }: Request, response: Response, text: string): Reply<Body> => {
  const parsed = parseJson(text);
  return {
    status: response.status,
    text,
    cookies: response.headers.getSetCookie(),
    // A getter, because some responses are not JSON and are only printed.
    get body() {
      if (parsed === undefined) throw failure(t('request.notJson', { base }));
      return parsed as Body;
    },
  };
};

/**
 * Returns a 2xx response; anything else throws `CliFailure`. While `canWait` allows the pause, a 503 or a connection
 * failure is retried with the same idempotency key.
 */
export const send = async <Body>(
  request: Request,
  canWait = (_pauseMs: number) => false,
): Promise<Reply<Body>> => {
  const { base, method = 'GET', file, idempotencyKey, signal } = request;
  for (;;) {
    let error: CliFailure;
    let pauseMs = 1000;
    try {
      // A large import responds only after its last row is stored.
      const timeout = AbortSignal.timeout(file ? 300_000 : 60_000);
      const response = await fetchOnce({ ...request, signal: AbortSignal.any([signal, timeout]) });
      const text = await response.text();
      if (response.ok) return replyOf(request, response, text);
      error = failureOf(response.status, text, { idempotencyKey, file: file?.name });
      pauseMs = Number(response.headers.get('retry-after')) * 1000 || pauseMs;
    } catch (cause) {
      // An interrupted read is no outage. An interrupted write keeps its message, which says how to retry it safely.
      if (method === 'GET') signal.throwIfAborted();
      error = unreachable(base, cause, idempotencyKey);
    }
    if (error.code !== exitCode.unavailable || signal.aborted || !canWait(pauseMs)) throw error;
    await delay(pauseMs, undefined, { signal });
  }
};
