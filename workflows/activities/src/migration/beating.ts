import { Context } from '@temporalio/activity';

/** Between two heartbeats; the shortest timeout they have to meet is 5 s, in fault tests. */
const everyMs = 2_000;

export type Beating = {
  signal: AbortSignal;
  beat: (progress: unknown) => void;
  /** Says at once what holds the work up, for whoever follows the run, until it is called with nothing. */
  waits: (why?: string) => void;
  /** After how much silence the server gives the work to another worker, in ms. */
  silenceMs: number;
  /** When this attempt was asked for, by the server's clock. */
  since: number;
};

/** For work whose workflow sets no limit. */
const usualSilenceMs = 45_000;

/**
 * Heartbeats for as long as the work takes, also while a database says nothing, with the newest progress that was told.
 * `signal` fires when the server no longer wants the work or has given it to another worker.
 */
export const beating = async <T>(work: (beating: Beating) => Promise<T>): Promise<T> => {
  const context = Context.current();
  let progress: unknown;
  let why: string | undefined;
  const tell = (): void =>
    context.heartbeat(why === undefined ? progress : { ...Object(progress), waits: why });
  const timer = setInterval(tell, everyMs);
  try {
    return await work({
      signal: context.cancellationSignal,
      silenceMs: context.info.heartbeatTimeoutMs ?? usualSilenceMs,
      since: context.info.currentAttemptScheduledTimestampMs,
      beat: (told) => {
        progress = told;
      },
      waits: (now) => {
        if (now === why) return;
        why = now;
        tell();
      },
    });
  } catch (error) {
    // Work that was given up breaks off somehow; that is no failure of it.
    context.cancellationSignal.throwIfAborted();
    throw error;
  } finally {
    clearInterval(timer);
  }
};
