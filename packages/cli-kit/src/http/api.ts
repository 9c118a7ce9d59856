/** Requests whose path, query, body and response are checked against the OpenAPI documents. */
import { randomUUID } from 'node:crypto';
import {
  type Body,
  type Input,
  type Method,
  type Path,
  pathOf,
  type Query,
  type Result,
} from '@perennial/client/client';
import type { Locale } from '@perennial/messages/translate';
import { type ConnectionFlags, connectionTo, type ServiceName } from '../connection/resolve.ts';
import { usage } from '../failure.ts';
import type { Io } from '../io.ts';
import { locale, t } from '../language.ts';
import { type Reply, type Request, send } from './send.ts';

/** The response of a GET and the body of a POST. */
export type Got<P extends string> = Result<'get', P>;

export type BodyOf<P extends string> = Body<'post', P>;

type Extras = Pick<Request, 'file' | 'headers' | 'idempotencyKey'> & {
  /** Sent as a header, for requests without a JSON body. Not in the URL, because URLs are logged. */
  reason?: string;
  /** Replaces `--wait`. */
  waitSeconds?: number;
};

/** A flag such as `--dry-run` may be passed where the API takes the text `true`. */
type WithFlags<Q> = { [Name in keyof Q]: Q[Name] | ('true' extends Q[Name] ? true : never) };

type Options<M extends Method, P extends string> = Extras &
  NonNullable<Input<M, P>['params']> & { query?: WithFlags<Query<M, P>>; body?: Body<M, P> };

/** Path parameters are options of the same name: `get('/v1/tickets/{no}', { no })`. */
type Call<M extends Method> = <P extends Path<M>>(
  path: P,
  ...options: [P] extends [`${string}{${string}`] ? [Options<M, P>] : [Options<M, P>?]
) => Promise<Reply<Result<M, P>>>;

export type Service = { [M in 'get' | 'post' | 'put' | 'delete']: Call<M> };

/** Options that every command takes, before or after its name. */
export type GlobalFlags = ConnectionFlags & {
  json?: boolean;
  lang?: Locale;
  idempotencyKey?: string;
  /** Seconds. */
  wait?: number;
};

type Context = Io & { flags: GlobalFlags };

/** The language of errors and findings. `--json` ignores the system locale, so that scripts get the same JSON everywhere. */
export const apiLocale = ({ flags }: Context): Locale => (flags.json ? (flags.lang ?? 'en') : locale());

/** The URL, key, language and signal of a request to a service. */
export const targetOf = (
  cli: Context,
  service: ServiceName,
): Pick<Request, 'base' | 'key' | 'signal' | 'headers'> => ({
  ...connectionTo(service, cli.flags, cli),
  signal: cli.signal,
  headers: { 'accept-language': apiLocale(cli) },
});

export const pathWith = (template: string, params: object): string => {
  try {
    return pathOf(template, { params: params as Record<string, string> });
  } catch (error) {
    throw error instanceof RangeError ? usage(t('request.badId')) : error;
  }
};

/** Sends a request as the global options say. The caller vouches for the type of the response. */
export const request = <Response>(
  cli: Context,
  service: ServiceName,
  method: string,
  template: string,
  options: Extras & Pick<Request, 'query' | 'body'> & Record<string, unknown> = {},
): Promise<Reply<Response>> => {
  const { query, body, file, reason, waitSeconds = cli.flags.wait ?? 0 } = options;
  const target = targetOf(cli, service);
  const until = cli.now() + waitSeconds * 1000;
  return send(
    {
      ...target,
      method,
      query,
      body,
      file,
      path: pathWith(template, options),
      headers: {
        ...target.headers,
        ...options.headers,
        ...(reason !== undefined && { 'x-reason': encodeURIComponent(reason) }),
      },
      idempotencyKey:
        method === 'POST' ? (options.idempotencyKey ?? cli.flags.idempotencyKey ?? randomUUID()) : undefined,
    },
    (pauseMs) => cli.now() + pauseMs <= until,
  );
};

export const serviceOf = (cli: Context, service: ServiceName): Service => {
  const call =
    (method: string) =>
    (path: string, options = {}) =>
      request<never>(cli, service, method, path, options);
  return { get: call('GET'), post: call('POST'), put: call('PUT'), delete: call('DELETE') };
};

export type Page<Item> = { items: Item[]; nextCursor?: string | null };

export const allPages = async <Item>(
  page: (cursor: string | undefined) => Promise<Reply<Page<Item>>>,
  first?: string,
): Promise<Item[]> => {
  const items: Item[] = [];
  for (let cursor = first; ;) {
    const { body } = await page(cursor);
    items.push(...body.items);
    if (!body.nextCursor) return items;
    cursor = body.nextCursor;
  }
};
