import retry from 'p-retry';

/**
 * A workflow drafts an approval while it stores its own record. This waits for the record that lists the approval, so
 * that a summary never states the facts of an earlier moment.
 * @throws Error after 5 s; the activity is then retried.
 */
export const storedRun = <Run extends { approvals: readonly { no: string }[] }>(
  approval: string,
  read: () => Promise<Run | undefined>,
): Promise<Run> => {
  const notStored = new Error(`Failed to draft approval ${approval}: its run is not stored yet`);
  return retry(
    async () => {
      const run = await read();
      if (run?.approvals.some(({ no }) => no === approval)) return run;
      throw notStored;
    },
    { retries: 49, minTimeout: 100, factor: 1, shouldRetry: ({ error }) => error === notStored },
  );
};
