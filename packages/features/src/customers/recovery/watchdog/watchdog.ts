/** Sees that every open record makes progress, or that somebody knows. It runs in intake, which works without Temporal. */
import { randomUUID } from 'node:crypto';
import { type Poller, poll } from '@perennial/service-kit/poll';
import { taskQueues } from '@perennial/temporal/task-queues';
import { workerState } from '@perennial/temporal/workers';
import { type Outage, raiseAlarms } from './alarms.ts';
import { type Watching, withinMs } from './context.ts';
import { patrolOf } from './patrol.ts';

export const passEveryMs = 10_000;
/** Then the alarms get their turn, and the lease is renewed. */
const maxPatrolMs = 20_000;
/** Two watchdogs at once would only repeat each other's work. */
const leaseMs = 40_000;

/** Returns the function that makes one pass. */
export const watchdogOf = (
  context: Watching,
  holder: string = randomUUID(),
): ((stopping?: AbortSignal) => Promise<void>) => {
  const { store, client, now, logger, taskQueue = taskQueues.flow } = context;
  const patrol = patrolOf(context);
  let lastSteadySince: number | undefined;
  return async (stopping) => {
    const steadySince = lastSteadySince ?? now();
    lastSteadySince = undefined;
    if (!(await store.watchdog.lease(holder, leaseMs))) return;
    let outage: Outage | undefined;
    try {
      const until = now() + maxPatrolMs;
      const workers = await withinMs(context, 5_000, () => workerState(client, taskQueue));
      await patrol({ workers, steadySince }, () => now() > until || stopping?.aborted === true);
      if (workers === 'ready') lastSteadySince = steadySince;
      if (workers === 'noWorker') outage = workers;
    } catch (err) {
      if (stopping?.aborted) return;
      logger.warn({ err }, 'failed to examine the workflows; will retry');
      outage = 'unreachable';
    }
    await raiseAlarms(context, outage);
    await store.health.markActive('watchdog');
  };
};

export const runWatchdog = (context: Watching): Poller => {
  const pass = watchdogOf(context);
  return poll({
    work: (stopping) => context.client.withAbortSignal(stopping, () => pass(stopping)).then(() => false),
    intervalMs: passEveryMs,
    onError: (err) => context.logger.warn({ err }, 'the watchdog failed to read the store; will retry'),
  });
};
