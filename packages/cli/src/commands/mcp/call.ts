/** What one call of a tool works with. */
import { createHash, randomUUID } from 'node:crypto';
import type { Connection } from '@perennial/cli-kit/connection/resolve';
import { causeOf } from '@perennial/cli-kit/failure';
import { type Client, createClient, type Me } from '@perennial/client/client';
import { mcpRequestPrefix } from '@perennial/domain/platform/audit/mcp';
import { dateAt } from '@perennial/domain/time/dates';
import { mcpMessages } from '@perennial/messages/desk/mcp';
import type { Locale } from '@perennial/messages/translate';

export type ServerOptions = { connection: () => Connection; locale: Locale; now: () => number };

export type Call = {
  api: Client;
  /** The caller, with the permissions of their role. */
  me: () => Promise<Me>;
  /** YYYY-MM-DD in the caller's time zone. */
  today: () => Promise<string>;
  /** The same for the same caller, tool, arguments and day, so that a repeated call writes once. */
  idempotencyKey: () => Promise<string>;
  /** Reports something that the result leaves out. */
  cut: (what: string) => void;
  t: ReturnType<typeof mcpMessages>;
};

const timeoutMs = 30_000;

const clientOf = ({ connection, locale }: ServerOptions, cancelled: AbortSignal): Client => {
  const { base, key } = connection();
  return createClient({
    baseUrl: base,
    apiKey: key,
    language: locale,
    fetch: (url, init) => {
      const headers = new Headers(init.headers);
      headers.set('X-Request-Id', mcpRequestPrefix + randomUUID());
      const signal = AbortSignal.any([cancelled, AbortSignal.timeout(timeoutMs)]);
      return fetch(url, { ...init, headers, signal, redirect: 'error' }).catch((cause: unknown) => {
        throw new Error(mcpMessages(locale)('unreachable', { url: base, cause: causeOf(cause) }), { cause });
      });
    },
  });
};

/** `request` is the tool's name and arguments. */
export const beginCall = (
  options: ServerOptions,
  request: unknown,
  signal: AbortSignal,
  cut: Call['cut'],
): Call => {
  const api = clientOf(options, signal);
  let caller: Promise<Me> | undefined;
  const me = (): Promise<Me> => {
    caller ??= api.get('/v1/me');
    return caller;
  };
  const today = async (): Promise<string> => dateAt((await me()).timeZone, options.now());
  const idempotencyKey = async (): Promise<string> =>
    createHash('sha256')
      .update(JSON.stringify([(await me()).id, await today(), request]))
      .digest('hex');
  return { api, me, today, idempotencyKey, cut, t: mcpMessages(options.locale) };
};
