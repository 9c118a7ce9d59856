import type { HttpAuth } from '@perennial/domain/prevention/probe/rules';
import { shownUrl } from '../http/target.ts';
import { fetchPage } from './fetch-page.ts';
import { prepareRequest } from './http-request.ts';
import type { ProbeSite } from './port.ts';

type Options = Pick<ProbeSite, 'allow' | 'secret'> & {
  auth?: HttpAuth | undefined;
  timeoutMs?: number | undefined;
};

const parsed = (body: string): unknown => {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
};

/** What a machine answers in JSON. Rejects with the reason for anything but a 200 with JSON in it. */
export const readJson = async (
  url: URL,
  { allow, secret, auth, timeoutMs = 10_000 }: Options,
): Promise<unknown> => {
  const request = await prepareRequest(
    { ...auth, headers: { accept: 'application/json', ...auth?.headers } },
    secret,
  );
  const { status, utf8: body } = await fetchPage(url, request, { allow, timeoutMs, follow: true });
  const answer = parsed(body);
  if (status !== 200) {
    // Prometheus says there what is wrong with a query.
    const why = fieldOf(answer, 'error');
    throw new Error(
      `${shownUrl(url)} answered ${status}${typeof why === 'string' ? `: ${request.mask(why)}` : ''}`,
    );
  }
  if (answer === undefined) throw new Error(`${shownUrl(url)} answered no JSON`);
  return answer;
};

/** A field of an object, whatever it is. */
export const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).find(([field]) => field === name)?.[1]
    : undefined;
