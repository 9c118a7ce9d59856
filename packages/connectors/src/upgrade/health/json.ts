import { callSite } from '../../http/call.ts';
import { shownUrl } from '../../http/target.ts';

export type Reach = { allow: readonly string[]; timeoutMs?: number };

const parsed = (body: string): unknown => {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
};

/** What a machine answers in JSON. Rejects with the reason for anything but a 200 with JSON in it. */
export const readJson = async (url: URL, { allow, timeoutMs = 10_000 }: Reach): Promise<unknown> => {
  const { status, body } = await callSite(url, {
    method: 'GET',
    headers: { 'accept': 'application/json', 'user-agent': 'perennial-check/1' },
    timeoutMs,
    allow,
  });
  const answer = parsed(body);
  if (status !== 200) {
    // Prometheus says there what is wrong with a query.
    const why = fieldOf(answer, 'error');
    throw new Error(`${shownUrl(url)} answered ${status}${typeof why === 'string' ? `: ${why}` : ''}`);
  }
  if (answer === undefined) throw new Error(`${shownUrl(url)} answered no JSON`);
  return answer;
};

/** A field of an object, whatever it is. */
export const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).find(([field]) => field === name)?.[1]
    : undefined;
