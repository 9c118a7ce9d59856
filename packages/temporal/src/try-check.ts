import { randomUUID } from 'node:crypto';
import { type SiteTestRequest, siteTestMs, type TestItem } from '@perennial/domain/delivery/site-test/rules';
import { DomainError } from '@perennial/domain/errors';
import type { CheckRequest, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { msg } from '@perennial/messages/message';
import { type Client, WorkflowFailedError } from '@temporalio/client';
import { TypedSearchAttributes } from '@temporalio/common';
import { asDomainError } from './failures.ts';
import { searchAttributes } from './search-attributes.ts';
import { taskQueues } from './task-queues.ts';

/** Runs a short workflow about a site. @throws DomainError `flow.unavailable` if there is no result in time. */
const execute = async <Result>(
  client: Client,
  type: string,
  request: SiteTestRequest,
  timeoutMs: number,
  taskQueue: string,
): Promise<Result> => {
  const { tenant, site } = request;
  try {
    return await client.withDeadline(Date.now() + timeoutMs, () =>
      client.workflow.execute(type, {
        workflowId: `${type}/${tenant}/${randomUUID()}`,
        taskQueue,
        args: [request],
        workflowExecutionTimeout: timeoutMs,
        typedSearchAttributes: new TypedSearchAttributes([
          { key: searchAttributes.tenant, value: tenant },
          { key: searchAttributes.kind, value: type },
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

/** Has a worker run a check once. */
export const tryCheck = (
  client: Client,
  request: CheckRequest,
  taskQueue: string = taskQueues.flow,
): Promise<ProbeResult> =>
  execute(client, 'try-check', request, Math.min(request.check.probe.timeoutMs, 120_000) + 15_000, taskQueue);

export const testSite = (client: Client, request: SiteTestRequest): Promise<TestItem[]> =>
  execute(client, 'site-test', request, siteTestMs + 10_000, taskQueues.flow);
