import { randomUUID } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import type { CheckRequest, ProbeResult } from '@perennial/domain/probe/rules';
import { msg } from '@perennial/messages/message';
import { type Client, WorkflowFailedError } from '@temporalio/client';
import { TypedSearchAttributes } from '@temporalio/common';
import { asDomainError } from './failures.ts';
import { searchAttributes } from './search-attributes.ts';
import { taskQueues } from './task-queues.ts';

/** Has a worker run a check once. @throws DomainError `flow.unavailable` if there is no result in time. */
export const tryCheck = async (
  client: Client,
  request: CheckRequest,
  taskQueue: string = taskQueues.flow,
): Promise<ProbeResult> => {
  const { tenant, site, check } = request;
  const timeoutMs = Math.min(check.probe.timeoutMs, 120_000) + 15_000;
  try {
    return await client.withDeadline(Date.now() + timeoutMs, () =>
      client.workflow.execute('try-check', {
        workflowId: `try-check/${tenant}/${randomUUID()}`,
        taskQueue,
        args: [request],
        workflowExecutionTimeout: timeoutMs,
        typedSearchAttributes: new TypedSearchAttributes([
          { key: searchAttributes.tenant, value: tenant },
          { key: searchAttributes.kind, value: 'try-check' },
          { key: searchAttributes.site, value: site },
        ]),
      }),
    );
  } catch (e) {
    if (e instanceof WorkflowFailedError)
      throw new DomainError('flow.unavailable', msg('service.jobFailed'), { retryAfterS: 30 });
    throw asDomainError(e);
  }
};
