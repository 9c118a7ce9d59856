import {
  genericJobWorkflow,
  hasOwnWorkflow,
  type Job,
  type JobKind,
  jobPriority,
  wakeSignal,
} from '@perennial/domain/platform/background/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import type { Client } from '@temporalio/client';
import { TypedSearchAttributes } from '@temporalio/common';
import { jobWorkflowId } from './ids.ts';
import { searchAttributes } from './search-attributes.ts';
import { taskQueues } from './task-queues.ts';

const timeoutMs = 4_000;

/** Starts the job's workflow, or wakes it if it is running. A job may run again, e.g. after a restore. */
export const startJob = async (
  client: Client,
  kind: JobKind,
  job: Job,
  taskQueue: string = taskQueues.flow,
): Promise<void> => {
  const [type, args] = hasOwnWorkflow(kind) ? [kind, [job]] : [genericJobWorkflow, [job, kind]];
  await client.withDeadline(Date.now() + timeoutMs, () =>
    client.workflow.signalWithStart(type, {
      workflowId: jobWorkflowId(kind, job),
      taskQueue,
      args,
      signal: wakeSignal,
      signalArgs: [],
      workflowIdReusePolicy: 'ALLOW_DUPLICATE',
      typedSearchAttributes: new TypedSearchAttributes([
        { key: searchAttributes.tenant, value: job.tenant },
        { key: searchAttributes.kind, value: kind },
      ]),
      staticSummary: summaryLine(kind, job.id),
      priority: { priorityKey: jobPriority(kind), fairnessKey: job.tenant.slice(0, 64) },
    }),
  );
};
