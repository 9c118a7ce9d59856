import { type ActivityOptions, workflowInfo } from '@temporalio/workflow';

/** Not on the flow queue: these activities wait for ticket workflows, which need its slots. */
export const activityOptions = (summary: string): ActivityOptions => ({
  taskQueue: workflowInfo().taskQueue.replace(/-flow$/, '-io'),
  startToCloseTimeout: '30m',
  heartbeatTimeout: '20s',
  retry: { initialInterval: '1s', maximumInterval: '1m' },
  summary,
});
