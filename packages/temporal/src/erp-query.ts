import { randomUUID } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import type { QueryBatch } from '@perennial/domain/prevention/probe/batch';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { msg } from '@perennial/messages/message';
import { type Client, WorkflowFailedError } from '@temporalio/client';
import { TypedSearchAttributes } from '@temporalio/common';
import { asDomainError } from './failures.ts';
import { searchAttributes } from './search-attributes.ts';
import { taskQueues } from './task-queues.ts';

/** Has a worker run a dashboard's queries. @throws DomainError `flow.unavailable` if there is no result in time. */
export const runErpQueries = async (
  client: Client,
  batch: QueryBatch,
  taskQueue: string = taskQueues.flow,
): Promise<ProbeResult[]> => {
  const { tenant, site, queries } = batch;
  // Four run at a time, and none starts after 45 s.
  const longest = Math.max(...queries.map(({ probe }) => probe.timeoutMs));
  const timeoutMs = Math.min(longest * Math.ceil(queries.length / 4), longest + 45_000) + 15_000;
  try {
    const handle = await client.withDeadline(Date.now() + 5_000, () =>
      client.workflow.start<(batch: QueryBatch, localMs: number) => Promise<ProbeResult[]>>('erp-query', {
        workflowId: `erp-query/${tenant}/${randomUUID()}`,
        taskQueue,
        args: [batch, 500],
        workflowExecutionTimeout: timeoutMs,
        typedSearchAttributes: new TypedSearchAttributes([
          { key: searchAttributes.tenant, value: tenant },
          { key: searchAttributes.kind, value: 'erp-query' },
          { key: searchAttributes.site, value: site },
        ]),
      }),
    );
    return await client.withDeadline(Date.now() + timeoutMs + 1_000, () => handle.result());
  } catch (e) {
    if (e instanceof WorkflowFailedError)
      throw new DomainError('flow.unavailable', msg('service.jobFailed'), { retryAfterS: 30 });
    throw asDomainError(e);
  }
};
