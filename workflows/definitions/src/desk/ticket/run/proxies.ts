import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { taskPriority } from '@perennial/domain/desk/ticket/scheduling/rules';
import { proxyActivities, proxyLocalActivities, workflowInfo } from '@temporalio/workflow';
import type { TicketActivities } from '../activities.ts';

const retry = { initialInterval: '500ms', maximumInterval: '10s' } as const;
/** A command waits for these activities, so they must resume soon after the store does. */
const quickRetry = { ...retry, maximumInterval: '1s' } as const;

const { planClocks } = proxyLocalActivities<TicketActivities>({
  startToCloseTimeout: '10s',
  summary: 'plan clocks',
});

const { wakeUpDelay } = proxyLocalActivities<TicketActivities>({
  startToCloseTimeout: '2s',
  retry: { maximumAttempts: 1 },
  summary: 'spread wake-ups',
});

/** A ticket's activities with their timeouts and summaries, and the priority of its current level. */
export const activitiesFor = (current: () => TicketRecord): TicketActivities => {
  const { no, tenant } = current();
  // Short activities stay on the workflow's task queue, where the server hands them to this worker at once.
  const short = (summary: string, startToCloseTimeout: '5s' | '10s') =>
    proxyActivities<TicketActivities>({
      startToCloseTimeout,
      retry: quickRetry,
      summary,
      priority: { priorityKey: taskPriority[current().level], fairnessKey: tenant },
    });
  const { runChecks, runRollback } = proxyActivities<TicketActivities>({
    // Derived from the workflow's queue, so that a test's pair of queues stays isolated.
    taskQueue: workflowInfo().taskQueue.replace(/-flow$/, '-io'),
    startToCloseTimeout: '10m',
    retry: { ...retry, maximumAttempts: 5 },
  });
  return {
    planClocks,
    wakeUpDelay,
    projectTicket: (projection) => short(`write ${no}`, '5s').projectTicket(projection),
    callStep: (call) => short(`whom to call for ${no}`, '10s').callStep(call),
    draftApproval: (fix) => short(`approval for ${no}`, '10s').draftApproval(fix),
    runChecks,
    runRollback,
  };
};

export type Activities = ReturnType<typeof activitiesFor>;
