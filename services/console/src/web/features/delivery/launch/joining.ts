import { ApiError } from '@perennial/client/client';

const keys = new Map<string, string>();

/**
 * Sends a request that a worker answers. After a timeout, the same request gets the same idempotency key and joins the running job.
 * After any other result it gets a new one, since the user may have corrected a secret or a database.
 */
export const joining = async <T>(
  request: unknown,
  send: (idempotencyKey: string) => Promise<T>,
): Promise<T> => {
  const id = JSON.stringify(request);
  const key = keys.get(id) ?? crypto.randomUUID();
  keys.delete(id);
  try {
    return await send(key);
  } catch (error) {
    if (!(error instanceof ApiError && error.problem) || error.problem.code === 'flow.unavailable')
      keys.set(id, key);
    throw error;
  }
};
