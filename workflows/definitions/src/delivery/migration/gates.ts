/** A migration's approval gates, and the handling of rejected or expired approvals. */
import type { Gate, GateApproval } from '@perennial/domain/delivery/migration/run/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/plain';
import type { Outcome } from '../../platform/approval/contract.ts';
import * as gates from '../../platform/flow/gates.ts';
import { block, type Draft } from './draft.ts';
import { ownText } from './own-text.ts';

export const requestApproval = (draft: Draft, gate: Gate): string | undefined => {
  const policy = draft.state.record.terms.policies[gate];
  return policy === undefined ? undefined : gates.requestApproval(draft, gate, policy);
};

/** A run that was restarted from the store measures again, and may have asked already. */
export const requestSignOff = (draft: Draft): void => {
  const { record } = draft.state;
  const asked = gates.gateOf(record, 'reconciliation')?.state;
  if (asked === 'pending' || asked === 'approved' || record.isSignOffDue) return;
  // A retry after a rejection is itself a request.
  if (record.terms.notInService && asked === undefined) {
    record.isSignOffDue = true;
    draft.emit({ kind: 'reconciled' });
  } else requestApproval(draft, 'reconciliation');
};

const refuse = (draft: Draft, { gate, no, state }: GateApproval): void => {
  const { record } = draft.state;
  if (gate === 'rollback-late') {
    if (record.rollback?.approval === no && record.rollback.done.length === 0) delete record.rollback;
    return;
  }
  if (record.abort || record.outcome !== undefined) return;
  const reason =
    gate === 'reconciliation'
      ? msg('run.reconciliationEnded', { no })
      : msg('run.approvalEnded', { no, approvalState: state });
  block(draft, {
    step: 'approval',
    ...ownText(record, 'reason', reason),
    waivable: false,
  });
};

export const handleApprovalOpened = (draft: Draft, asked: { no: string; failed?: string }): void => {
  const { record } = draft.state;
  const approval = gates.handleApprovalOpened(draft, asked);
  if (!approval || record.abort) return;
  if (approval.gate === 'rollback-late') delete record.rollback;
  const reason = msg('run.approvalNotOpened', { no: asked.no, detail: asked.failed ?? '' });
  block(draft, { step: 'approval', ...ownText(record, 'reason', reason), waivable: false });
};

export const handleOutcome = (draft: Draft, outcome: Outcome): void => {
  const approval = gates.handleOutcome(draft, outcome);
  if (!approval) return;
  if (approval.state === 'rejected' || approval.state === 'expired') refuse(draft, approval);
  // A cut-over is begun by a person, and a reconciliation has nothing to execute.
  if (approval.state === 'approved' && approval.gate !== 'go-no-go' && approval.gate !== 'reconciliation')
    gates.beginExecution(draft, approval, systemActor);
};
