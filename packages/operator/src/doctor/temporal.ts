/** The checks that need Temporal. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { RemoteTemporal } from '@perennial/devstack/env';
import { checkNamespace } from '@perennial/temporal/check-namespace';
import { taskQueues } from '@perennial/temporal/task-queues';
import { listWorkers, type QueueWorkers } from '@perennial/temporal/workers';
import { Connection, type ConnectionOptions } from '@temporalio/client';
import { type Finding, failed, failedWith, ok } from './finding.ts';

/** A worker renews its long poll every minute, while Temporal lists a dead one for five. */
const maxSilenceMs = 90_000;
const timeoutMs = 8_000;

const withConnection = async <T>(
  temporal: RemoteTemporal,
  work: (connection: Connection) => Promise<T>,
): Promise<T> => {
  const connection = await Connection.connect({
    ...(temporal.connection as ConnectionOptions),
    connectTimeout: 5_000,
  });
  try {
    return await connection.withDeadline(Date.now() + timeoutMs, () => work(connection));
  } finally {
    await connection.close();
  }
};

export const checkTemporal = (temporal: RemoteTemporal): Promise<Finding> =>
  withConnection(temporal, (connection) =>
    checkNamespace({ connection, namespace: temporal.namespace }),
  ).then(
    () => ok(`${temporal.address}, namespace ${temporal.namespace}`, temporal.namespace),
    failedWith(
      `Temporal at ${temporal.address} is not usable`,
      'start it, or correct TEMPORAL_ADDRESS and its TLS or API key',
    ),
  );

/** A dead worker refuses at once. One on a busy machine responds late, and needs no restart. */
const isReady = (url: string): Promise<boolean> =>
  fetch(`${url}/readyz`, { signal: AbortSignal.timeout(30_000) }).then(
    ({ ok }) => ok,
    () => false,
  );

/** `local`: URLs of a local stack's workers by name. Asking them finds a dead worker sooner than Temporal does. */
export const checkWorkers = async (
  temporal: RemoteTemporal,
  now: () => number,
  local: Record<string, string> = {},
): Promise<Finding> => {
  for (const [name, url] of Object.entries(local))
    if (!(await isReady(url)))
      return failed(
        `${name} is not ready at ${url}`,
        `read log/${name}.log in the data folder, then run \`perennial down\` and \`perennial up\``,
      );
  const isCopyOnDemand = 'worker' in local && !('copyWorker' in local);
  const needed = () =>
    withConnection(temporal, async (connection) =>
      (await listWorkers({ connection, namespace: temporal.namespace }))
        // No process serves the report queue, and nothing is scheduled on it.
        .filter(({ queue }) => queue !== 'report')
        .filter(({ queue }) => queue !== 'copy' || !isCopyOnDemand),
    );
  const isIdle = ({ lastSeenAt = 0 }: QueueWorkers): boolean => now() - lastSeenAt > maxSilenceMs;
  const first = await needed();
  // A worker reports ready just before its first poll.
  const queues = first.some(isIdle) ? await sleep(1_500).then(needed) : first;
  const idle = queues.filter(isIdle).map(({ queue }) => queue);
  const polled = queues.map(({ queue }) => taskQueues[queue]).join(', ');
  if (idle.length === 0 && isCopyOnDemand)
    return ok('the worker polls its task queues; the copy worker starts with the next migration', polled);
  if (idle.length === 0)
    return ok(`every task queue was polled in the last ${maxSilenceMs / 1000} s`, polled);
  const commands = new Set(
    idle.map((queue) => `\`perennial serve ${queue === 'copy' ? 'copy-worker' : 'worker'}\``),
  );
  return failed(
    `no worker has polled ${idle.map((queue) => taskQueues[queue]).join(', ')} in the last ${maxSilenceMs / 1000} s`,
    `start ${[...commands].join(' and ')} with the same TEMPORAL_ADDRESS and TEMPORAL_NAMESPACE; add one if all are busy`,
  );
};
