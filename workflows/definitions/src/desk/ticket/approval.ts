/** Requests signed approval of a fix, and handles the outcome. */

import { workStateOf } from '@perennial/domain/desk/ticket/rules';
import type { PolicyId } from '@perennial/domain/platform/approval/rules';
import { english } from '@perennial/messages/plain';
import type { Outcome } from '../../platform/approval/contract.ts';
import { endHold } from './commands/resume.ts';
import type { Draft } from './draft.ts';
import { withdraw } from './signal-approval.ts';
import { backToWork, beginRollback, beginVerifying } from './verification.ts';

/** Each attempt at a fix has its own approval. */
export const requestSignatures = (draft: Draft, policy: PolicyId, at: number): void => {
  const { record, wanted } = draft.state;
  const { fix } = record;
  if (!fix) return;
  const { attempt } = fix;
  const no = `${record.no}.fix.${attempt}`;
  const { id, name } = draft.actor;
  record.state = 'approving';
  record.pendingApproval = { no, policy, attempt, since: at };
  wanted.approval = { no, policy, author: { id, ...(name === undefined ? {} : { name }) } };
  draft.emit({ kind: 'approval-requested', at, data: { approval: no, policy, attempt } });
};

/** Withdraws a pending approval, or a granted one that was not used. */
export const withdrawApproval = (draft: Draft, reason: string, at: number): void => {
  const { pendingApproval, fix } = draft.state.record;
  const { approval } = draft.state.wanted;
  const given = fix?.approval && !fix.approval.begun ? fix.approval.no : undefined;
  const no = pendingApproval?.no ?? given;
  // An approval that is still being opened is withdrawn once it exists.
  if (no !== undefined && approval?.no !== no) withdraw(draft, no, reason, at);
};

/** The approval's workflow has started. Meanwhile it may have been decided, or the ticket cancelled. */
export const handleOpened = (draft: Draft, no: string): void => {
  const { record, wanted } = draft.state;
  if (wanted.approval?.no === no) delete wanted.approval;
  if (record.pendingApproval?.no === no || record.fix?.approval?.no === no) return;
  withdraw(draft, no, english('withdrawn.ticketMovedOn'), draft.now);
};

export const handleSignalSent = ({ state: { wanted } }: Draft, id: string): void => {
  const left = (wanted.tell ?? []).filter(({ command }) => command.id !== id);
  if (left.length > 0) wanted.tell = left;
  else delete wanted.tell;
};

const decided = (draft: Draft, { no, state, breakGlass, mayNotExecute }: Outcome): void => {
  const { record } = draft.state;
  const { fix } = record;
  if (!fix || state === 'pending') return;
  const at = draft.now;
  endHold(draft, at);
  delete record.pendingApproval;
  const data = { attempt: fix.attempt, approval: no };
  if (state === 'approved' || state === 'executing') {
    fix.approval = { no, at, mayNotExecute };
    draft.emit({ kind: 'approved', at, data: breakGlass ? { ...data, breakGlass } : data });
    beginVerifying(draft, at);
    return;
  }
  draft.emit({ kind: 'rejected', at, data: { ...data, outcome: state } });
  backToWork(draft);
};

/** The signatures were revoked or expired before they were used. The fix is rolled back and must be proposed again. */
const handleRevocation = (draft: Draft, { no, state }: Outcome): void => {
  const { fix } = draft.state.record;
  if (!fix || state === 'approved' || state === 'executing') return;
  const at = draft.now;
  endHold(draft, at);
  delete fix.approval;
  draft.emit({ kind: 'rejected', at, data: { attempt: fix.attempt, approval: no, outcome: state } });
  if (state === 'pending') withdraw(draft, no, english('withdrawn.fixRevoked'), at);
  beginRollback(draft, fix, at);
};

/** The approval signals every state change. Those that the ticket no longer waits for are ignored. */
export const handleOutcome = (draft: Draft, outcome: Outcome): void => {
  const { pendingApproval, fix } = draft.state.record;
  const state = workStateOf(draft.state.record);
  const { no } = outcome;
  if (state === 'approving' && pendingApproval?.no === no) decided(draft, outcome);
  else if (state === 'verifying' && fix?.approval?.no === no && !fix.approval.begun)
    handleRevocation(draft, outcome);
};
