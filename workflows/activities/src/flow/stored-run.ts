import { setTimeout as sleep } from 'node:timers/promises';

const [attempts, pauseMs] = [50, 100];

/**
 * A workflow drafts an approval while it stores its own record. This waits for the record that lists the approval, so
 * that a summary never states the facts of an earlier moment.
 * @throws Error after 5 s; the activity is then retried.
 */
export const storedRun = async <Run extends { approvals: readonly { no: string }[] }>(
  approval: string,
  read: () => Promise<Run | undefined>,
): Promise<Run> => {
  for (let attempt = 0; attempt < attempts; attempt += 1) {
    const run = await read();
    if (run?.approvals.some(({ no }) => no === approval)) return run;
    await sleep(pauseMs);
  }
  throw new Error(`Failed to draft approval ${approval}: its run is not stored yet`);
};
