/** Starts a run's approvals as child workflows, and signals them. */

import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { approvalNote, describedAs } from '@perennial/domain/platform/flow/display/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import { getExternalWorkflowHandle, startChild, workflowInfo } from '@temporalio/workflow';
import { commandSignal } from '../approval/contract.ts';
import { workflowDisplay } from './describe.ts';
import type { OutgoingSignal } from './gates.ts';
import { reasonOf } from './reason.ts';

export const isAlreadyStarted = (e: unknown): boolean =>
  e instanceof Error && e.name === 'WorkflowExecutionAlreadyStartedError';

/** The child outlives this run and signals every outcome to it. Starting it again changes nothing. */
export const startApproval = async (record: ApprovalRecord, display = workflowDisplay()): Promise<void> => {
  const { no, tenant, customer, policy, title, state } = record;
  try {
    await startChild('approval', {
      workflowId: record.workflow.id,
      args: [{ record, parent: { workflowId: workflowInfo().workflowId } }],
      parentClosePolicy: 'ABANDON',
      workflowIdReusePolicy: 'REJECT_DUPLICATE',
      searchAttributes: { Tenant: [tenant], Kind: ['approval'], Phase: [state], Customer: [customer] },
      ...describedAs(
        { no, summary: summaryLine(no, policy.id, customer, title), details: [approvalNote(display)] },
        display,
      ),
      priority: { priorityKey: 3, fairnessKey: tenant.slice(0, 64) },
    });
  } catch (e) {
    if (!isAlreadyStarted(e)) throw e;
  }
};

export type ApprovalOpened = { type: 'approval-opened'; no: string; failed?: string };
export type SignalSent = { type: 'signal-sent'; id: string; no: string; gone: boolean };

/** `draft` is the activity that builds the approval's record. */
export const openApproval = async (
  no: string,
  draft: () => Promise<ApprovalRecord>,
  display = workflowDisplay(),
): Promise<ApprovalOpened> => {
  try {
    await startApproval(await draft(), display);
    return { type: 'approval-opened', no };
  } catch (e) {
    return { type: 'approval-opened', no, failed: reasonOf(e) };
  }
};

export const signalApproval = async (
  tenant: string,
  { no, command }: OutgoingSignal,
): Promise<SignalSent> => {
  const gone = await getExternalWorkflowHandle(`approval/${tenant}/${no}`)
    .signal(commandSignal, command)
    .then(
      () => false,
      () => true,
    );
  return { type: 'signal-sent', id: command.id, no, gone };
};
