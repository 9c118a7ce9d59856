/** The typed client of intake and notification, authenticated by the session cookie. */
import {
  ApiError,
  type Body,
  type Client,
  createClient,
  type IfMatch,
  type Input,
  type Path,
  type Query,
  type RequestOptions,
  type Result,
} from '@perennial/client/client';
import { languageHeader } from '../i18n/lang.ts';
import type { Position } from './paging.ts';

/** The services' errors name sites by their ids. */
const withNamesInProblem = async (response: Response): Promise<Response> => {
  // A 401 leads to the sign-in page, and is never shown.
  if (
    response.status === 401 ||
    !response.headers.get('Content-Type')?.startsWith('application/problem+json')
  )
    return response;
  const { rewordProblem } = await import('../i18n/problem.ts');
  return new Response(JSON.stringify(await rewordProblem(await response.json())), response);
};

type GetInput<P extends string> = Input<'get', P> & RequestOptions;

/** The client's `get`, which also requires a position if the route returns pages. */
type Get = <P extends Path<'get'>>(
  path: P,
  ...input: 'cursor' extends keyof Query<'get', P>
    ? [input: GetInput<P> & { query: Position }]
    : Record<never, never> extends Input<'get', P>
      ? [input?: GetInput<P>]
      : [input: GetInput<P>]
) => Promise<Result<'get', P>>;

/** A network failure is an `ApiError` with status 0. */
export const api = createClient<true>({
  baseUrl: '',
  fetch: (url, init) =>
    fetch(url, { ...init, headers: { ...init.headers, ...languageHeader() } })
      .catch((error: unknown) => {
        throw init.signal?.aborted ? error : new ApiError(0, undefined);
      })
      .then(withNamesInProblem),
}) as Omit<Client<true>, 'get'> & { get: Get };

type KeysOf<T> = T extends unknown ? keyof T & string : never;

/** The names of the fields of a route's request body. */
export type BodyName<P extends Path<'post'>> = KeysOf<Body<'post', P>>;

/** True of `object` and of a dictionary, but not of the empty body `{}`, which a string also fits. */
type HasUnknownFields<B> = string extends keyof B
  ? true
  : [keyof B] extends [never]
    ? string extends B
      ? false
      : true
    : false;

/** Rejects a body with a field that the route lacks, and one whose fields the compiler does not know. */
type Fitting<B, P extends Path<'post'>> =
  HasUnknownFields<B> extends true
    ? { declareTheFieldsWithFieldOf: true }
    : Partial<Record<Exclude<KeysOf<B>, BodyName<P>>, never>>;

type FormInput<P extends Path<'post'>, B> = Omit<Input<'post', P>, 'body'> & {
  body: B;
  idempotencyKey?: string;
  ifMatch?: string;
} & IfMatch<'post', P>;

/** Posts a form. The compiler checks the names of its fields. Their values are what the user typed, so the service validates them. */
export const postForm = api.post as unknown as <P extends Path<'post'>, B extends object>(
  path: P,
  input: FormInput<P, B & NoInfer<Fitting<B, P>>>,
) => Promise<Result<'post', P>>;

/** As `postForm`, but unchecked: for a form that is chosen, or whose fields are made, while the page runs. */
export const postDynamicForm = api.post as unknown as <P extends Path<'post'>>(
  path: P,
  input: FormInput<P, object>,
) => Promise<Result<'post', P>>;

/** Get it before the data that the edit is based on. `record` is a type and an id: `problem/PB-7`. */
export const fetchEtag = async (record: string): Promise<string> =>
  (await api.get('/v1/etag', { query: { record } })).etag;

/** For polls: they do not count as activity, so that an unattended session still ends. */
export const background = { 'X-Background': '1' };

export const problemOf = (error: unknown): ApiError['problem'] =>
  error instanceof ApiError ? error.problem : undefined;

/** The reason for a change, for requests whose body cannot carry it. */
export const reasonHeader = (reason: string | undefined): Record<string, string> =>
  reason === undefined ? {} : { 'X-Reason': encodeURIComponent(reason) };
