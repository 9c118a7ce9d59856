/** Starts the workflow of an open record from what the store has. Each returns why it cannot, or undefined. */

import {
  commandSignal,
  outcomeSignal,
  signedSignal,
} from '@perennial/definitions/platform/approval/contract';
import { lossRecordType } from '@perennial/domain/delivery/upgrade/loss/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { nearestDueAt } from '@perennial/domain/desk/ticket/scheduling/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { everyItem } from '@perennial/store/every-item';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { startApproval } from '@perennial/temporal/start-approval';
import { startTicket } from '@perennial/temporal/start-ticket';
import { workflowStateOf } from '../../desk/ticket/queries/workflow-state.ts';
import { type Reconciling, scopeOf } from './context.ts';
import { missedCommand } from './missed-command.ts';
import { outcomeOf } from './stored-approvals.ts';

export type Restart<R> = (context: Reconciling, record: R) => Promise<string | undefined>;

/** The approval may have been decided while there was no workflow to hear of it. */
export const signalOutcome = async (
  client: Reconciling['client'],
  workflowId: string,
  approval: ApprovalRecord | undefined,
): Promise<void> => {
  if (!approval || approval.state === 'pending') return;
  await client.workflow.getHandle(workflowId).signal(outcomeSignal, outcomeOf(approval));
};

export const restartTicket: Restart<TicketRecord> = async (
  { store, client, dryRun, intakeUrl, taskQueue },
  record,
) => {
  const { tenant, no, pendingApproval } = record;
  const scope = scopeOf(tenant);
  const events = await everyItem((page) => store.tickets.timeline(scope, no, page));
  const approval =
    pendingApproval?.no === undefined ? undefined : await store.approvals.get(scope, pendingApproval.no);
  const state = await workflowStateOf(store, scope, record, { events, hasApproval: approval !== undefined });
  if (!state)
    return `version ${record.contract.version} of contract ${record.contract.id} is not in the store; apply it again, then run reconcile again`;
  if (dryRun) return;
  const workflowId = ticketWorkflowId(tenant, no);
  // A retry may be under way that looked for its command in the store before that was recovered.
  const commandIds = await store.appliedCommands.latest(workflowId, 64);
  await startTicket(client, {
    ...record,
    workflowId,
    taskQueue,
    restart: true,
    dueAt: nearestDueAt(record.clocks),
    link: `${intakeUrl}/v1/tickets/${no}`,
    input: { record, terms: state.terms, carried: { ...state, commandIds } },
    display: await vendorDisplays(store)(tenant),
  });
  await signalOutcome(client, workflowId, approval);
};

/** The workflow that waits for the approval's outcome. One that does not wait ignores it. */
const parentOf = ({ tenant, subject, record }: ApprovalRecord): string | undefined => {
  if (record.type === 'quarterly-report') return `quarterly-report/${tenant}/${record.id}`;
  if (record.type === 'drill') return `drill/${tenant}/${record.id}`;
  if (record.type === lossRecordType) return `site-upgrade/${tenant}/${record.id}`;
  return ['ticket', 'migration', 'upgrade'].includes(subject.type)
    ? `${subject.type}/${tenant}/${subject.id}`
    : undefined;
};

/** How long a signature may be on its way to a working workflow. */
const signingMs = 10_000;

export const restartApproval: Restart<ApprovalRecord> = async (
  { store, client, dryRun, intakeUrl, taskQueue },
  record,
) => {
  if (dryRun) return undefined;
  const workflowId = parentOf(record);
  const link = `${intakeUrl}/v1/approvals/${record.no}`;
  await startApproval(client, {
    record,
    link,
    display: await vendorDisplays(store)(record.tenant),
    taskQueue,
    restart: true,
    ...(workflowId ? { parent: { workflowId } } : {}),
  });
  const missed = await missedCommand(store, record);
  if (missed) await client.workflow.getHandle(record.workflow.id).signal(commandSignal, missed);
  if (missed?.name === 'withdraw') return undefined;
  // People may have signed while the workflow was stalled.
  const made = await store.signatures.madeSince(record.tenant, record.no, record.updatedAt - signingMs);
  for (const { id: signature, requestId } of made)
    if (!record.signatures.some(({ id }) => id === signature))
      await client.workflow.getHandle(record.workflow.id).signal(signedSignal, { signature, requestId });
};
