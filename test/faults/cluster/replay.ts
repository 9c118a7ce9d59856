/** A workflow runs from its worker's cache, so a history that cannot be replayed may go unnoticed for weeks. */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Connection } from '@temporalio/client';
import pLimit from 'p-limit';
import type { Evidence } from './check.ts';
import { restartWorkers, type Scene } from './faults.ts';

const namespace = 'default';
const concurrency = 8;
/** A query first waits up to 10 s for the worker that had cached the workflow. */
const queryTimeoutMs = 30_000;

/** Returns the error, if the query fails. */
const query = (connection: Connection, workflowId: string): Promise<string | undefined> =>
  connection
    .withDeadline(Date.now() + queryTimeoutMs, () =>
      connection.workflowService.queryWorkflow({
        namespace,
        execution: { workflowId },
        query: { queryType: 'record' },
      }),
    )
    .then(
      () => undefined,
      (error: unknown) => `${error}`,
    );

/** Temporal's database is deleted with the cluster. The key is needed to read the payloads. */
const saveHistory = async ({ cluster }: Scene, connection: Connection, workflowId: string): Promise<void> => {
  const folder = join(cluster.dir, 'histories');
  const { history } = await connection.workflowService.getWorkflowExecutionHistory({
    namespace,
    execution: { workflowId },
  });
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, `${encodeURIComponent(workflowId)}.json`), JSON.stringify(history));
  const key = Buffer.from(cluster.masterKey).toString('base64');
  await writeFile(join(folder, 'master-key'), key, { mode: 0o600 });
};

/** Empties the workers' caches, and has each workflow replayed by a query. Saves the histories that fail. */
export const replayAll = async (scene: Scene, workflowIds: string[]): Promise<Evidence['replays']> => {
  await restartWorkers(scene);
  const connection = await Connection.connect({ address: scene.cluster.temporal });
  const limit = pLimit(concurrency);
  const replay = async (workflowId: string): Promise<Evidence['replays'][number]> => {
    const error = await query(connection, workflowId);
    if (error !== undefined) await saveHistory(scene, connection, workflowId);
    return { workflowId, error };
  };
  try {
    return await Promise.all(workflowIds.map((workflowId) => limit(replay, workflowId)));
  } finally {
    await connection.close();
  }
};
