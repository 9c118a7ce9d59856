import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connectTemporal } from '@perennial/temporal/connect';
import { historyToJSON } from '@temporalio/common/lib/proto-utils.js';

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
      let left = maxWorkflows;
      for await (const { workflowId, runId } of client.workflow.list({ query })) {
        const history = await client.workflow.getHandle(workflowId, runId).fetchHistory();
        const name = `${workflowId.replaceAll(/[^\w.]+/g, '-').slice(0, 150)}.${runId}.json`;
        await writeFile(join(folder, 'histories', name), historyToJSON(history));
        left -= 1;
        if (left === 0) return;
      }
    });
  } finally {
    await connection.close();
  }
};
