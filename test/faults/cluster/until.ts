import { setTimeout as wait } from 'node:timers/promises';
import { recoveryMs } from '../recovery.ts';

/** Returns the first truthy result of `read`. @throws when there is none within the recovery time. */
export const until = async <T>(
  what: string,
  read: () => T | Promise<T>,
  intervalMs = 200,
): Promise<Exclude<T, undefined | false>> => {
  for (const last = Date.now() + recoveryMs; Date.now() < last; await wait(intervalMs)) {
    const result = await read();
    if (result) return result as Exclude<T, undefined | false>;
  }
  throw new Error(`Timed out after ${recoveryMs / 1_000} s waiting for ${what}`);
};
