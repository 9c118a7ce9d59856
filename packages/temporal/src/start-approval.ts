import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import {
  approvalNote,
  type Display,
  describedAs,
  translator,
} from '@perennial/domain/platform/flow/display/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import type { Client } from '@temporalio/client';
import { TypedSearchAttributes } from '@temporalio/common';
import { searchAttributes } from './search-attributes.ts';
import { type Restart, startOnce } from './start-once.ts';
import { taskQueues } from './task-queues.ts';

export type ApprovalStart = Restart & {
  record: ApprovalRecord;
  /** The workflow that is told every outcome. */
  parent?: { workflowId: string };
  /** The vendor's language and time zone. */
  display?: Display | undefined;
  /** The record's URL, shown in Temporal UI. */
  link?: string;
  taskQueue?: string;
};

/** Starts an approval's workflow. Starting it twice, even after it has ended, is normal and changes nothing. */
export const startApproval = async (
  client: Client,
  { record, parent, link, display, restart, taskQueue = taskQueues.flow }: ApprovalStart,
): Promise<void> => {
  const { no, tenant, customer, state, policy, title } = record;
  await startOnce(
    client,
    'approval',
    { record, ...(parent ? { parent } : {}) },
    {
      workflowId: record.workflow.id,
      taskQueue,
      restart,
      typedSearchAttributes: new TypedSearchAttributes([
        { key: searchAttributes.tenant, value: tenant },
        { key: searchAttributes.kind, value: 'approval' },
        { key: searchAttributes.phase, value: state },
        { key: searchAttributes.customer, value: customer },
      ]),
      ...describedAs(
        {
          no,
          summary: summaryLine(no, policy.id, customer, title),
          details: [
            ...(link ? [`[${translator(display)('审批', 'Approval')}](${link})`] : []),
            approvalNote(display),
          ],
        },
        display,
      ),
      priority: { priorityKey: 3, fairnessKey: tenant.slice(0, 64) },
    },
  );
};
