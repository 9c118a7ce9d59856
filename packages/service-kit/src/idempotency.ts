import { createHash } from 'node:crypto';
import { invalid } from '@perennial/domain/errors';
import { isObject } from '@perennial/domain/input/is-object';
import { msg } from '@perennial/messages/message';
import type { Context } from 'hono';

/** The caller's Idempotency-Key, if there is one: 1 to 200 visible ASCII characters. */
export const idempotencyKey = (c: Context): string | undefined => {
  const key = c.req.header('Idempotency-Key')?.trim();
  if (key === undefined) return undefined;
  if (!/^[\x21-\x7e]{1,200}$/.test(key))
    throw invalid([
      { path: '/headers/Idempotency-Key', code: 'invalid', ...msg('request.badIdempotencyKey') },
    ]);
  return key;
};

/** The same request has the same hash, however its members are ordered. */
export const bodyHash = (body: unknown): string => {
  const ordered = JSON.stringify(body, (_, value: unknown) =>
    isObject(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value,
  );
  return createHash('sha256').update(ordered).digest('hex');
};
