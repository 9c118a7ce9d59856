import { type Text, toField } from '@perennial/messages/message';
import { Context } from '@temporalio/activity';

/** Heartbeat interval. The shortest heartbeat timeout is 5 s, in fault tests. */
const everyMs = 2_000;

export type Heartbeat = {
  signal: AbortSignal;
  beat: (progress: unknown) => void;
  /** Immediately reports why the work is waiting. Call it without a reason to clear. */
  waits: (why?: Text) => void;
  /** The heartbeat timeout. */
  silenceMs: number;
  /** When this attempt was scheduled, by Temporal's clock. */
  since: number;
};

/** Used if the workflow sets no heartbeat timeout. */
const defaultHeartbeatTimeoutMs = 45_000;

/**
 * Heartbeats the latest progress on a timer, so that slow queries do not time out. `signal` fires if the
 * activity is cancelled or reassigned.
 */
export const withHeartbeat = async <T>(work: (heartbeat: Heartbeat) => Promise<T>): Promise<T> => {
  const context = Context.current();
  let progress: unknown;
  let why: Text | undefined;
  const tell = (): void =>
    context.heartbeat(why === undefined ? progress : { ...Object(progress), ...toField('waits', why) });
  const timer = setInterval(tell, everyMs);
  try {
    return await work({
      signal: context.cancellationSignal,
      silenceMs: context.info.heartbeatTimeoutMs ?? defaultHeartbeatTimeoutMs,
      since: context.info.currentAttemptScheduledTimestampMs,
      beat: (told) => {
        progress = told;
      },
      waits: (now) => {
        if (now?.message === why?.message) return;
        why = now;
        tell();
      },
    });
  } catch (error) {
    // Report an error after cancellation as a cancellation, not a failure.
    context.cancellationSignal.throwIfAborted();
    throw error;
  } finally {
    clearInterval(timer);
  }
};
