import {
  type CheckRun,
  diagnosisLimits,
  type Finding,
  type RunResult,
} from '@perennial/domain/prevention/diagnosis/rules';
import {
  type Client,
  isGrpcDeadlineError,
  WorkflowExecutionAlreadyStartedError,
  WorkflowFailedError,
} from '@temporalio/client';
import { rootCause, TypedSearchAttributes } from '@temporalio/common';
import { asDomainError } from './failures.ts';
import { diagnosisWorkflowId } from './ids.ts';
import { searchAttributes } from './search-attributes.ts';
import { taskQueues } from './task-queues.ts';

/**
 * Starts the run unless it was started before, and waits up to `waitMs` for its result. Returns undefined while it runs.
 * @throws DomainError `flow.unavailable` if it cannot be started.
 */
export const runDiagnosis = async (
  client: Client,
  run: CheckRun,
  waitMs: number,
): Promise<RunResult | undefined> => {
  const { tenant, id, site, module } = run;
  const workflowId = diagnosisWorkflowId(tenant, id);
  try {
    await client.withDeadline(Date.now() + 5_000, () =>
      client.workflow.start('diagnosis', {
        workflowId,
        taskQueue: taskQueues.flow,
        args: [run],
        workflowIdConflictPolicy: 'USE_EXISTING',
        workflowIdReusePolicy: 'REJECT_DUPLICATE',
        workflowExecutionTimeout: diagnosisLimits.timeoutMs,
        typedSearchAttributes: new TypedSearchAttributes([
          { key: searchAttributes.tenant, value: tenant },
          { key: searchAttributes.kind, value: 'diagnosis' },
          { key: searchAttributes.site, value: site },
          { key: searchAttributes.module, value: [module] },
        ]),
        priority: { fairnessKey: tenant.slice(0, 64) },
      }),
    );
  } catch (e) {
    if (!(e instanceof WorkflowExecutionAlreadyStartedError)) throw asDomainError(e);
  }
  try {
    const handle = client.workflow.getHandle<() => Promise<Finding[]>>(workflowId);
    return { findings: await client.withDeadline(Date.now() + waitMs, () => handle.result()) };
  } catch (e) {
    if (e instanceof WorkflowFailedError) return { findings: [], failed: rootCause(e.cause) ?? e.message };
    if (isGrpcDeadlineError(e)) return undefined;
    throw asDomainError(e);
  }
};
