import type { Collections } from '../../core/collections.ts';
import { pendingChanges } from './pending.ts';

/** Well below the number of queued documents that a query reads itself. */
const maxWaiting = 16;
export const maxWaitMs = 5_000;
const burstPauseMs = 500;
/** A pass without changes finds what another process has left unfinished. */
const maxIdleMs = 60_000;

/**
 * Lets a few changes wait, so that they share a segment: writing one costs as much as the change itself. Queries read
 * them meanwhile. Imports and erasures do not wait.
 */
export const paced = (
  rows: Collections,
  now: () => number,
  index: () => Promise<boolean>,
): (() => Promise<number>) => {
  let finishedAt = -Infinity;
  return async () => {
    const sinceMs = Math.abs(now() - finishedAt);
    let isBurst = false;
    if (sinceMs < maxIdleMs) {
      const waiting = await pendingChanges(rows, maxWaiting);
      // An event's marker wakes nobody, so this looks again.
      if (waiting.length === 0) return maxWaitMs;
      const mayWait = waiting.length < maxWaiting && waiting.every(({ at, purge }) => at > 0 && !purge);
      if (mayWait && sinceMs < maxWaitMs) return maxWaitMs - sinceMs;
      isBurst = waiting.length === maxWaiting;
    }
    const hasMore = await index();
    finishedAt = hasMore ? -Infinity : now();
    if (hasMore) return 0;
    return isBurst ? burstPauseMs : maxWaitMs;
  };
};
