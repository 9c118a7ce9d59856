import { proxyActivities, workflowInfo } from '@temporalio/workflow';
import type { MigrationJobActivities, MigrationJobInput } from './contract.ts';

export async function migrationJob(of: MigrationJobInput): Promise<void> {
  const { answerMigrationJob } = proxyActivities<MigrationJobActivities>({
    // A user is waiting, so avoid the bulk queue. Also keep it off the queue that runs the SLA timers.
    taskQueue: workflowInfo().taskQueue.replace(/-flow$/, '-io'),
    // A proof reads whole databases.
    startToCloseTimeout: of.kind === 'prove' ? '6h' : '2m',
    // Few attempts: the client repeats a failed request, which starts a new job.
    retry: { initialInterval: '500ms', maximumAttempts: 3 },
    summary: of.kind,
    priority: { priorityKey: 2, fairnessKey: of.tenant.slice(0, 64) },
  });
  await answerMigrationJob(of);
}
