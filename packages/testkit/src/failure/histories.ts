import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connectTemporal } from '@perennial/temporal/connect';
import { fileNameOf } from './evidence.ts';

const maxWorkflows = 40;
/** The test may have killed or frozen the server. */
const deadlineMs = 20_000;

/** Saves the histories of the newest workflows that match `query`. Payloads stay encrypted. */
export const saveHistories = async (
  folder: string,
  server: { address: string; namespace: string },
  query = '',
): Promise<void> => {
  const { client, connection } = await connectTemporal(server);
  await mkdir(join(folder, 'histories'), { recursive: true });
  try {
    await client.withDeadline(Date.now() + deadlineMs, async () => {
      // The client's own list would try to decrypt the memos.
      const { executions } = await connection.workflowService.listWorkflowExecutions({
        namespace: server.namespace,
        pageSize: maxWorkflows,
        query,
      });
      for (const { execution } of executions) {
        const [workflowId, runId] = [execution?.workflowId ?? '', execution?.runId ?? ''];
        const history = await client.workflow.getHandle(workflowId, runId).fetchHistory();
        const name = `${fileNameOf(workflowId)}.${runId}.json`;
        await writeFile(join(folder, 'histories', name), JSON.stringify(history, null, 1));
      }
    });
  } finally {
    await connection.close();
  }
};
