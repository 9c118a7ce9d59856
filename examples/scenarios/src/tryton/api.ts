/** Tryton's JSON-RPC API. */
import { z } from 'zod';
import { adminPassword } from './install.ts';

export const base64 = (text: string): string => Buffer.from(text).toString('base64');

export const rpc = async <T>(
  url: string,
  method: string,
  params: unknown[],
  result: z.ZodType<T>,
  session?: string,
): Promise<T> => {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...(session && { Authorization: `Session ${session}` }) },
    body: JSON.stringify({ id: 1, method, params }),
    signal: AbortSignal.timeout(60_000),
  });
  const text = await response.text();
  const parsed = z.object({ result }).safeParse(response.ok && JSON.parse(text));
  if (!parsed.success) throw new Error(`${method} failed: ${response.status} ${text.slice(0, 500)}`);
  return parsed.data.result;
};

export const signIn = async (url: string): Promise<string> => {
  const [user, key] = await rpc(
    url,
    'common.db.login',
    ['admin', { password: adminPassword }],
    z.array(z.unknown()),
  );
  return base64(`admin:${user}:${key}`);
};
