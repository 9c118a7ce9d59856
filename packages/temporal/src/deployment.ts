/** Temporal's worker versioning. All workflows are auto-upgrade, because a run may last longer than many releases. */

import { setTimeout as sleep } from 'node:timers/promises';
import { isGrpcServiceError } from '@temporalio/client';
import type { Temporal } from './connect.ts';
import { taskQueues } from './task-queues.ts';
import { maxSilenceMs } from './workers.ts';

const deploymentName = 'perennial';
const notFound = 5;

/** Worker options. A worker with a build id gets tasks only while its build is the current one. */
export const versionedAs = (buildId: string | undefined) =>
  buildId === undefined
    ? {}
    : ({
        workerDeploymentOptions: {
          version: { deploymentName, buildId },
          useWorkerVersioning: true,
          defaultVersioningBehavior: 'AUTO_UPGRADE',
        },
      } as const);

type Server = Pick<Temporal, 'connection' | 'namespace'>;

/** Each queue with its `TaskQueueType`: 1 for workflows, 2 for activities. */
const needed = [
  [taskQueues.flow, 1],
  [taskQueues.flow, 2],
  [taskQueues.io, 2],
  [taskQueues.copy, 2],
] as const;

const unservedQueues = async (
  { connection: { workflowService }, namespace }: Server,
  buildId: string,
): Promise<string[]> => {
  const registered = await workflowService
    .describeWorkerDeploymentVersion({ namespace, deploymentVersion: { deploymentName, buildId } })
    .then(
      ({ versionTaskQueues }) => versionTaskQueues,
      (e: unknown) => (isGrpcServiceError(e) && e.code === notFound ? [] : Promise.reject(e)),
    );
  const unserved = new Set<string>();
  for (const [name, taskQueueType] of needed) {
    const { pollers } = await workflowService.describeTaskQueue({
      namespace,
      taskQueue: { name },
      taskQueueType,
    });
    const isPolled = pollers.some(
      ({ deploymentOptions, lastAccessTime }) =>
        deploymentOptions?.buildId === buildId &&
        Date.now() - Number(lastAccessTime?.seconds ?? 0) * 1_000 < maxSilenceMs,
    );
    if (!isPolled || !registered.some((one) => one.name === name && one.type === taskQueueType))
      unserved.add(name);
  }
  return [...unserved];
};

/**
 * Sends all further tasks, also those of open runs, to the workers of this build. Repeating it changes nothing.
 * @throws Error with a `remedy` if they do not poll every task queue within `waitMs`.
 */
export const promoteBuild = async (server: Server, buildId: string, waitMs = 60_000): Promise<void> => {
  for (const until = Date.now() + waitMs; ; await sleep(500)) {
    const unserved = await unservedQueues(server, buildId);
    if (unserved.length === 0) break;
    if (Date.now() >= until)
      throw Object.assign(new Error(`No worker of the build ${buildId} polls ${unserved.join(', ')}`), {
        remedy: `start \`perennial serve worker\` and \`perennial serve copy-worker\` with WORKER_BUILD_ID=${buildId}`,
      });
  }
  await server.connection.workflowService.setWorkerDeploymentCurrentVersion({
    namespace: server.namespace,
    deploymentName,
    buildId,
    identity: 'perennial promote',
  });
};
