/** The one polling loop. Periodic work belongs in the `periodic-work` workflow, unless it must react within a second. */
import { setTimeout as wait } from 'node:timers/promises';
import type { WakeUps } from '@perennial/domain/platform/background/wake-ups';

export type PollOptions = {
  /**
   * One iteration. Returns the milliseconds until it has more to do, or else true for "now" and false for "nothing
   * known". Should end early once `stopping` aborts.
   */
  work: (stopping: AbortSignal) => Promise<boolean | number>;
  /** The longest pause without working `wakeUps`, and after an iteration that threw. */
  intervalMs: number;
  /** Start an iteration when the loop's queue changes, so that an idle loop need not keep reading it. */
  wakeUps?: WakeUps;
  /** A wake-up waits until this long after the last iteration, so that a stream of changes is handled in batches. */
  batchMs?: number;
  onError: (err: unknown) => void;
};

export type Poller = {
  /** Ends the current pause, or skips the next one if an iteration is running. */
  wake: () => void;
  /** Resolves when the running iteration has ended. */
  stop: () => Promise<void>;
};

/** The longest pause while wake-ups work. A healthy loop must report more often than the dead-man's switch allows. */
const fallbackMs = 20_000;

let leastPauseMs = 0;

/** Lengthens `intervalMs` in all loops of this process. */
export const setPollPause = ({ POLL_PAUSE_MS }: { POLL_PAUSE_MS: number }): void => {
  leastPauseMs = POLL_PAUSE_MS;
};

export const poll = ({ work, intervalMs, wakeUps, batchMs = 0, onError }: PollOptions): Poller => {
  const stopping = new AbortController();
  let pause = new AbortController();
  /** The earliest wake-up since the last iteration began. */
  let wakeAt = Number.POSITIVE_INFINITY;
  const wake = (inMs = 0): void => {
    wakeAt = Math.min(wakeAt, performance.now() + inMs);
    pause.abort();
  };
  const subscription = wakeUps?.({ wake, onError });

  /** Returns the pause that follows, unless the loop is woken. */
  const iterate = async (): Promise<number> => {
    const usualMs = Math.max(intervalMs, leastPauseMs);
    try {
      const next = await work(stopping.signal);
      if (next === true) return 0;
      const longestMs = subscription?.isLive() ? fallbackMs : usualMs;
      return next === false ? longestMs : Math.min(next, longestMs);
    } catch (err) {
      onError(err);
      return usualMs;
    }
  };

  const rest = async (pauseMs: number): Promise<void> => {
    const since = performance.now();
    while (!stopping.signal.aborted) {
      const leftMs = Math.min(since + pauseMs, Math.max(wakeAt, since + batchMs)) - performance.now();
      if (leftMs <= 0) return;
      pause = new AbortController();
      // Rejects only when woken.
      await wait(Math.ceil(leftMs), undefined, { signal: pause.signal }).catch(() => undefined);
    }
  };

  const loop = async (): Promise<void> => {
    while (!stopping.signal.aborted) {
      wakeAt = Number.POSITIVE_INFINITY;
      await rest(await iterate());
    }
  };
  const running = loop();
  return {
    wake: () => wake(),
    stop: async () => {
      stopping.abort();
      pause.abort();
      await Promise.all([running, subscription?.stop()]);
    },
  };
};
