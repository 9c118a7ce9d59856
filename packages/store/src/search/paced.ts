import type { Collections } from '../core/collections.ts';

/** Well below the number of queued documents that a query reads itself. */
const maxWaiting = 16;
export const maxWaitMs = 5_000;

/**
 * Lets a few changes wait, so that they share a segment: writing one costs as much as the change itself. Queries find
 * them in the queue meanwhile. Imports and erasures do not wait.
 */
export const paced = (
  rows: Collections,
  now: () => number,
  index: () => Promise<boolean>,
): (() => Promise<number>) => {
  let finishedAt = -Infinity;
  return async () => {
    const sinceMs = Math.abs(now() - finishedAt);
    if (sinceMs < maxWaitMs) {
      const waiting = await rows.searchQueue.find().limit(maxWaiting).toArray();
      if (waiting.length < maxWaiting && waiting.every(({ at, purge }) => at > 0 && !purge))
        return waiting.length > 0 ? maxWaitMs - sinceMs : Infinity;
    }
    const hasMore = await index();
    finishedAt = hasMore ? -Infinity : now();
    return hasMore ? 0 : Infinity;
  };
};
