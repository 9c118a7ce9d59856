/** A typed client of Perennial's HTTP API. It needs only `fetch`, so it runs in browsers and in Node. */
import type { Operations, Problem } from './api.d.ts';

export type * from './api.d.ts';

export type Method = 'get' | 'post' | 'put' | 'patch' | 'delete';

/** The paths that take a method, as OpenAPI writes them: `/v1/tickets/{no}`. */
export type Path<M extends Method, Key = keyof Operations> = Key extends `${M} ${infer P}` ? P : never;

type Operation<M extends Method, P extends string> = Operations[`${M} ${P}` & keyof Operations];

type ParamNames<P> = P extends `${string}{${infer Name}}${infer Rest}` ? Name | ParamNames<Rest> : never;

/** A field that may be left out if everything in it is optional. */
type Field<Name extends string, T> =
  Record<never, never> extends T ? { [N in Name]?: T } : { [N in Name]: T };

/** The JSON response, a Blob for a file, or undefined for no content. */
export type Result<M extends Method, P extends string> = Operation<M, P>['response'];
export type Query<M extends Method, P extends string> =
  Operation<M, P> extends { query: infer Q } ? Q : undefined;
export type Body<M extends Method, P extends string> =
  Operation<M, P> extends { body: infer B } ? B : undefined;

export type Input<M extends Method, P extends string> = Field<'params', Record<ParamNames<P>, string>> &
  (Query<M, P> extends undefined ? { query?: never } : Field<'query', Query<M, P>>) &
  (undefined extends Body<M, P> ? { body?: Body<M, P> } : Field<'body', Body<M, P> | Blob>);

export type RequestOptions = {
  /** Makes it safe to repeat a POST: the same key returns the first response. */
  idempotencyKey?: string;
  /** The record’s ETag. The edit is refused with 409 if the record has changed since. */
  ifMatch?: string;
  headers?: Record<string, string>;
  signal?: AbortSignal;
};

/** Makes `ifMatch` a required option of the routes that edit a record. */
export type IfMatch<M extends Method, P extends string> = M extends 'delete'
  ? unknown
  : Operation<M, P> extends { versioned: true }
    ? { ifMatch: string | undefined }
    : unknown;

type Send<M extends Method, Strict> = <P extends Path<M>>(
  path: P,
  ...input: Record<never, never> extends Input<M, P>
    ? [(Input<M, P> & RequestOptions)?]
    : [Input<M, P> & RequestOptions & (Strict extends true ? IfMatch<M, P> : unknown)]
) => Promise<Result<M, P>>;

/** With `Client<true>`, an edit that omits `ifMatch` does not compile. */
export type Client<Strict extends boolean = false> = { [M in Method]: Send<M, Strict> };

export type ClientOptions = {
  /** The service's URL, such as `https://perennial.example.com`. */
  baseUrl: string;
  /** Leave it out in a browser that has a session cookie. */
  apiKey?: string;
  /** The language of errors and findings. Default: English. */
  language?: string;
  fetch?: (url: string, init: RequestInit) => Promise<Response>;
};

/** A response with a status of 400 or more. `problem` is absent if it did not come from Perennial, as with a proxy's 502. */
export class ApiError extends Error {
  readonly status: number;
  readonly problem: Problem | undefined;

  constructor(status: number, problem: Problem | undefined) {
    super(problem?.detail ?? `HTTP ${status}`);
    this.name = 'ApiError';
    this.status = status;
    this.problem = problem;
  }
}

type AnyInput = { params?: Record<string, string>; query?: object; body?: unknown };

/** Returns the path with its parameters and query string. */
export const pathOf = (path: string, { params = {}, query = {} }: AnyInput = {}): string => {
  const filled = path.replaceAll(/\{(\w+)\}/g, (_, name: string) => {
    const value = params[name] ?? '';
    // A URL drops these segments even when they are percent-encoded, and the request would reach another route.
    if (/^\.{0,2}$/.test(value)) throw new RangeError(`Path parameter ${name} cannot be "${value}".`);
    return encodeURIComponent(value);
  });
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  const search = new URLSearchParams(given.map(([name, value]): [string, string] => [name, String(value)]));
  return given.length === 0 ? filled : `${filled}?${search}`;
};

export const createClient = <Strict extends boolean = false>({
  baseUrl,
  apiKey,
  language,
  fetch: send = fetch,
}: ClientOptions): Client<Strict> => {
  const request =
    (method: string) =>
    async (path: string, input: AnyInput & RequestOptions = {}) => {
      const { body, idempotencyKey, ifMatch, headers, signal } = input;
      const isJson = body !== undefined && !(body instanceof Blob);
      const response = await send(baseUrl.replace(/\/$/, '') + pathOf(path, input), {
        method,
        headers: {
          ...(apiKey && { Authorization: `Bearer ${apiKey}` }),
          ...(language && { 'Accept-Language': language }),
          ...(idempotencyKey && { 'Idempotency-Key': idempotencyKey }),
          ...(ifMatch && { 'If-Match': ifMatch }),
          ...(isJson && { 'Content-Type': 'application/json' }),
          ...headers,
        },
        body: body instanceof Blob ? body : JSON.stringify(body),
        signal,
      });
      const type = response.headers.get('Content-Type') ?? '';
      if (!response.ok) {
        const isProblem = type.startsWith('application/problem+json');
        throw new ApiError(response.status, isProblem ? ((await response.json()) as Problem) : undefined);
      }
      if (response.status === 204) return undefined;
      // An attachment may itself be a JSON file.
      const isFile = response.headers.has('Content-Disposition') || !type.startsWith('application/json');
      return isFile ? response.blob() : response.json();
    };
  return {
    get: request('GET'),
    post: request('POST'),
    put: request('PUT'),
    patch: request('PATCH'),
    delete: request('DELETE'),
  } as Client<Strict>;
};
