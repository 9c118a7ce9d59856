import { asyncLocalStorage, Context } from '@temporalio/activity';
import { noopMetricMeter } from '@temporalio/common';

const silent = (): void => undefined;
const log = { log: silent, trace: silent, debug: silent, info: silent, warn: silent, error: silent };

/** Runs `work` in an activity context that accepts heartbeats and is never cancelled. */
export const asActivity = <T>(work: () => Promise<T>): Promise<T> => {
  const now = Date.now();
  const info: Context['info'] = {
    taskToken: new Uint8Array(),
    base64TaskToken: '',
    activityId: '1',
    activityType: 'test',
    activityNamespace: 'test',
    namespace: 'test',
    attempt: 1,
    isLocal: false,
    inWorkflow: true,
    scheduledTimestampMs: now,
    currentAttemptScheduledTimestampMs: now,
    scheduleToCloseTimeoutMs: 0,
    startToCloseTimeoutMs: 0,
    heartbeatDetails: undefined,
    taskQueue: 'test',
  };
  const never = new Promise<never>(silent);
  const { signal } = new AbortController();
  return asyncLocalStorage.run(
    new Context(info, never, signal, silent, undefined, log, noopMetricMeter, {}),
    work,
  );
};
