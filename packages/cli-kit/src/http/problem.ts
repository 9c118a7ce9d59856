/** Turns failed requests into messages and exit codes. */

import type { FieldError, Problem } from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';
import { CliFailure, causeOf, type ExitCode, exitCode } from '../failure.ts';
import { parseJson } from '../json.ts';
import { t } from '../language.ts';
import { joined, labelled } from '../output/format.ts';

const exitCodes: Partial<Record<number, ExitCode>> = {
  400: exitCode.usage,
  401: exitCode.auth,
  403: exitCode.auth,
  404: exitCode.notFound,
  409: exitCode.conflict,
  422: exitCode.usage,
  429: exitCode.limit,
  503: exitCode.unavailable,
};

/** By the code of the first fault, the code of the problem, or the status. */
const hints = new Map<string | number | undefined, () => string>([
  ['signature.stepUp', () => t('request.hint.stepUp')],
  ['replayed-totp', () => t('request.hint.codeUsed')],
  ['auth.expired', () => t('request.hint.expired')],
  ['locked', () => t('request.hint.locked')],
  [401, () => t('request.hint.unauthenticated')],
  [403, () => t('request.hint.forbidden')],
  [429, () => t('request.hint.rateLimited')],
  [503, () => t('request.hint.unavailable')],
]);

const retryHint = (key: string | undefined): string | false =>
  key !== undefined && t('request.hint.idempotencyKey', { key });

/** `FILE:LINE PATH MESSAGE`, as compilers print errors. */
export const faultLine = (
  file: string,
  { path, message, line }: Pick<FieldError, 'path' | 'message' | 'line'>,
): string => oneLine(`${file}${line === undefined ? '' : `:${line}`} ${path || '/'} ${message}`);

/** The faults in the API response that caused a failure. */
export const faultsIn = (error: unknown): FieldError[] =>
  (error instanceof CliFailure && error.json !== undefined && faultsOf(parseJson<Problem>(error.json))) || [];

const faultsOf = (problem: Partial<Problem> | undefined): FieldError[] =>
  Array.isArray(problem?.errors) ? problem.errors : [];

/** `file` is the name of the uploaded file that the faults refer to. */
export const failureOf = (
  status: number,
  body: string,
  { idempotencyKey, file }: { idempotencyKey?: string; file?: string } = {},
): CliFailure => {
  const problem = parseJson<Partial<Problem>>(body) ?? {};
  const { title, detail = '', code, allowed = [], missing = [], requestId } = problem;
  const all = faultsOf(problem);
  const faults = all.filter(({ path, message }) => file !== undefined || path !== '' || message !== detail);
  const [first] = faults;
  const repeatsFaults =
    first !== undefined && (detail === first.message || detail.startsWith(first.path || '/'));
  const summary = (repeatsFaults ? title : detail) || title || detail || t('request.status', { status });
  const hint = hints.get(all[0]?.code) ?? hints.get(code) ?? hints.get(status);
  const text = [
    joined(' ', summary, code && `(${code})`),
    ...faults.map((fault) =>
      file === undefined ? `  ${labelled(fault.path || '/', fault.message)}` : faultLine(file, fault),
    ),
    allowed.length > 0 && t('request.allowed', { steps: allowed.join(', ') }),
    missing.length > 0 && t('request.missing', { items: missing.join(', ') }),
    hint?.(),
    status === 503 && retryHint(idempotencyKey),
    requestId && t('request.id', { requestId }),
  ];
  return new CliFailure(
    exitCodes[status] ?? exitCode.other,
    text.flatMap((line) => line || []),
    body,
  );
};

/** No response at all: the service is down, or the URL is wrong. */
export const unreachable = (url: string, error: unknown, idempotencyKey?: string): CliFailure => {
  const text = [
    t('request.unreachable', { url, cause: causeOf(error) }),
    t('request.hint.unreachable'),
    retryHint(idempotencyKey),
  ];
  return new CliFailure(
    exitCode.unavailable,
    text.flatMap((line) => line || []),
    undefined,
    error,
  );
};
