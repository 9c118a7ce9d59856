import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { proxyActivities, proxyLocalActivities, workflowInfo } from '@temporalio/workflow';
import type { TicketActivities } from '../activities.ts';

const retry = { initialInterval: '500ms', maximumInterval: '10s' } as const;
/** A command waits for these activities, so they must resume soon after the store does. */
const quickRetry = { ...retry, maximumInterval: '1s' } as const;

const { planClocks } = proxyLocalActivities<TicketActivities>({
  startToCloseTimeout: '10s',
  summary: 'plan clocks',
});

/** A ticket's activities with their timeouts, priorities and summaries. */
export const activitiesFor = ({ no, tenant }: TicketRecord) => {
  // Short activities stay on the workflow's task queue, where the server hands them to this worker at once.
  const short = (summary: string, priorityKey: number, startToCloseTimeout: '5s' | '10s') =>
    proxyActivities<TicketActivities>({
      startToCloseTimeout,
      retry: quickRetry,
      summary,
      priority: { priorityKey, fairnessKey: tenant },
    });
  const { runChecks, runRollback } = proxyActivities<TicketActivities>({
    // Derived from the workflow's queue, so that a test's pair of queues stays isolated.
    taskQueue: workflowInfo().taskQueue.replace(/-flow$/, '-io'),
    startToCloseTimeout: '10m',
    retry: { ...retry, maximumAttempts: 5 },
  });
  return {
    planClocks,
    projectTicket: short(`write ${no}`, 2, '5s').projectTicket,
    callStep: short(`whom to call for ${no}`, 1, '10s').callStep,
    draftApproval: short(`approval for ${no}`, 2, '10s').draftApproval,
    runChecks,
    runRollback,
  };
};

export type Activities = ReturnType<typeof activitiesFor>;
