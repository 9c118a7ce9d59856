/** The one polling loop. Periodic work belongs in the `periodic-work` workflow, unless it must react within a second. */
import { setTimeout as wait } from 'node:timers/promises';

export type PollOptions = {
  /** One iteration. Returns true if more work may be waiting, which skips the pause. Should end early once `stopping` aborts. */
  work: (stopping: AbortSignal) => Promise<boolean>;
  /** The pause after an iteration that returned false or threw. */
  intervalMs: number;
  onError: (err: unknown) => void;
};

export type Poller = {
  /** Ends the current pause, or skips the next one if an iteration is running. */
  wake: () => void;
  /** Resolves when the running iteration has ended. */
  stop: () => Promise<void>;
};

let leastPauseMs = 0;

/** Applies to all loops of this process. */
export const setPollPause = ({ POLL_PAUSE_MS }: { POLL_PAUSE_MS: number }): void => {
  leastPauseMs = POLL_PAUSE_MS;
};

export const poll = ({ work, intervalMs, onError }: PollOptions): Poller => {
  const stopping = new AbortController();
  let woken = new AbortController();
  const loop = async (): Promise<void> => {
    while (!stopping.signal.aborted) {
      woken = new AbortController();
      try {
        if (await work(stopping.signal)) continue;
      } catch (err) {
        onError(err);
      }
      // Rejects only when woken.
      await wait(Math.max(intervalMs, leastPauseMs), undefined, { signal: woken.signal }).catch(
        () => undefined,
      );
    }
  };
  const running = loop();
  return {
    wake: () => woken.abort(),
    stop: async () => {
      stopping.abort();
      woken.abort();
      await running;
    },
  };
};
