/** The typed client of intake and notification, authenticated by the session cookie. */
import {
  ApiError,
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

type FormInput<P extends string> = Omit<Input<'post', P>, 'body'> & {
  body: object;
  idempotencyKey?: string;
  ifMatch?: string;
} & IfMatch<'post', P>;

/** Posts the values of a form. They are whatever the user typed, so the service validates them, not the compiler. */
export const postForm = api.post as unknown as <P extends Path<'post'>>(
  path: P,
  input: FormInput<P>,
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
