/** Requests to intake, by the session's cookie. What comes back wrong is a `Problem` with words for people. */

import type { FieldFault } from '@perennial/domain/errors';
import { languageHeader } from '../i18n/lang.ts';

type ProblemBody = {
  code?: string;
  detail?: string;
  requestId?: string;
  errors?: FieldFault[];
  allowed?: string[];
  missing?: string[];
};

export class Problem extends Error {
  readonly status: number;
  /** `offline` where nobody answers. */
  readonly code: string;
  readonly body: ProblemBody;

  constructor(status: number, body: ProblemBody) {
    super(body.detail ?? body.code ?? `${status}`);
    this.name = 'Problem';
    this.status = status;
    this.code = body.code ?? 'internal';
    this.body = body;
  }
}

type Request = {
  body?: unknown;
  /** Sent as it is, in place of a body. */
  file?: { content: Blob | string; type: string };
  /** Why something is changed or deleted, where no body says so. */
  reason?: string;
  /** Makes a repeated request count once; a click is one, however often it is tried. */
  key?: string;
  signal?: AbortSignal;
};

const json = 'application/json';

/** @throws Problem */
export const ask = async <T>(
  method: 'GET' | 'POST' | 'PUT' | 'DELETE',
  path: string,
  { body, file, reason, key, signal }: Request = {},
): Promise<T> => {
  const sent = file ?? (body === undefined ? undefined : { content: JSON.stringify(body), type: json });
  const response = await fetch(path, {
    method,
    headers: {
      ...languageHeader(),
      ...(sent === undefined ? {} : { 'Content-Type': sent.type }),
      ...(reason === undefined ? {} : { 'X-Reason': encodeURIComponent(reason) }),
      ...(key === undefined ? {} : { 'Idempotency-Key': key }),
    },
    ...(sent === undefined ? {} : { body: sent.content }),
    ...(signal === undefined ? {} : { signal }),
  }).catch((error: unknown) => {
    if (signal?.aborted) throw error;
    throw new Problem(0, { code: 'offline' });
  });
  const text = await response.text();
  if (!response.ok) throw new Problem(response.status, problemOf(text));
  return (text === '' ? undefined : JSON.parse(text)) as T;
};

/** A proxy in between may answer in words of its own. */
const problemOf = (text: string): ProblemBody => {
  try {
    const body: unknown = JSON.parse(text);
    return typeof body === 'object' && body !== null ? body : {};
  } catch {
    return {};
  }
};

/** All entries of a list that comes page by page; `path` has its query already, where it has one. */
export const askAll = async <T>(path: string, signal: AbortSignal): Promise<T[]> => {
  const items: T[] = [];
  for (let cursor: string | undefined; ; ) {
    const at =
      cursor === undefined ? '' : `${path.includes('?') ? '&' : '?'}cursor=${encodeURIComponent(cursor)}`;
    const page = await ask<{ items: T[]; nextCursor?: string }>('GET', `${path}${at}`, { signal });
    items.push(...page.items);
    if (page.nextCursor === undefined) return items;
    cursor = page.nextCursor;
  }
};
