/** RFC 9457 problem documents: the only shape in which an error leaves a service. */

import { DomainError, type ErrorCode, type FieldFault, httpStatus } from '@perennial/domain/errors';
import { messageOfIssue, pointer, unknownField } from '@perennial/domain/input/faults';
import { localize, type Surface } from '@perennial/messages/localize';
import { type MessageParams, msg, type Text } from '@perennial/messages/message';
import { withParsedParts } from '@perennial/messages/stored/finding';
import { storedIn, withConsoleVariants } from '@perennial/messages/stored/read';
import type { Locale } from '@perennial/messages/translate';
import { HTTPException } from 'hono/http-exception';
import type { z } from 'zod';

export type Problem = {
  type: string;
  title: string;
  status: number;
  code: ErrorCode;
  detail: string;
  /** Identify `detail` in any language. */
  messageCode: string;
  messageParams?: MessageParams;
  requestId: string;
  errors?: FieldFault[];
  allowed?: string[];
  missing?: string[];
  plan?: object;
};

type Issue = z.core.$ZodIssue;

/** For a union, reports the branch with the fewest errors. */
const bestBranch = (branches: Issue[][]): Issue[] =>
  branches.reduce((best, one) => (one.length < best.length ? one : best), branches[0] ?? []);

const ofIssue = (issue: Issue, at: readonly PropertyKey[]): FieldFault[] => {
  const path = [...at, ...issue.path];
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map((key) => ({
      path: pointer([...path, key]),
      code: 'unknown',
      ...unknownField(key),
    }));
  // A rule of our own may name its code.
  const named: unknown = issue.code === 'custom' ? issue.params?.code : undefined;
  if (typeof named === 'string') return [{ path: pointer(path), code: named, ...messageOfIssue(issue) }];
  const nested =
    issue.code === 'invalid_union' ? bestBranch(issue.errors).flatMap((inner) => ofIssue(inner, path)) : [];
  return nested.length > 0 ? nested : [{ path: pointer(path), code: issue.code, ...messageOfIssue(issue) }];
};

/** One error per field, including each unknown field. */
export const faultsOf = (error: z.ZodError): FieldFault[] =>
  error.issues.flatMap((issue) => ofIssue(issue, []));

export { invalid } from '@perennial/domain/errors';

const byStatus: Record<number, ErrorCode> = {
  400: 'request.malformed',
  404: 'notFound',
  413: 'request.tooLarge',
  415: 'request.unsupportedMedia',
};

/** Returns the error in a form that callers may see, or undefined if it must not leak. */
export const known = (e: unknown): DomainError | undefined => {
  if (e instanceof DomainError) return e;
  const code = e instanceof HTTPException ? byStatus[e.status] : undefined;
  return code && e instanceof Error
    ? new DomainError(code, msg('request.rejected', { detail: e.message }))
    : undefined;
};

export const toProblem = (
  e: DomainError,
  requestId: string,
  locale: Locale = 'en',
  surface: Surface = 'api',
): Problem => {
  const shown = <T extends Text>(text: T): T => {
    const parse = (english: string): string => storedIn(locale, english, surface);
    const message = localize(text.messageCode ? withParsedParts(text, parse) : text, locale, surface);
    // A parameter may hold the English of another error.
    return { ...text, message: surface === 'console' ? withConsoleVariants(message) : message };
  };
  const { errors, allowed, missing, plan } = e.details;
  const { message: detail, ...byCode } = shown(e.text);
  return {
    type: `urn:perennial:problem:${e.code}`,
    title: localize(msg(`problem.${e.code}`), locale),
    status: httpStatus[e.code],
    code: e.code,
    detail,
    ...byCode,
    requestId,
    ...(errors ? { errors: errors.map(shown) } : {}),
    ...(allowed ? { allowed } : {}),
    ...(missing ? { missing } : {}),
    ...(plan ? { plan } : {}),
  };
};

export const problemResponse = (
  e: DomainError,
  requestId: string,
  locale: Locale = 'en',
  surface: Surface = 'api',
): Response =>
  new Response(JSON.stringify(toProblem(e, requestId, locale, surface)), {
    status: httpStatus[e.code],
    headers: {
      'Content-Type': 'application/problem+json',
      'Content-Language': locale,
      'Vary': 'Accept-Language',
      'X-Request-Id': requestId,
      ...(e.details.retryAfterS === undefined ? {} : { 'Retry-After': `${e.details.retryAfterS}` }),
      ...(httpStatus[e.code] === 401 ? { 'WWW-Authenticate': 'Bearer realm="perennial"' } : {}),
    },
  });
