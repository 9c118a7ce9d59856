/** The approvals that a run needs. Each is requested at a gate and reported back by its own workflow. */
import type { GateApproval } from '@perennial/domain/platform/flow/rules';
import { type Actor, systemActor } from '@perennial/domain/scope/rules';
import { english } from '@perennial/messages/plain';
import type { ApprovalCommand, Outcome } from '../approval/contract.ts';

export type OutgoingSignal = { no: string; command: ApprovalCommand };

export type Gated<G extends string> = {
  record: { no: string; planHash: string; planVersion: number; approvals: GateApproval<G>[] };
  /** Approvals to be opened. */
  asking: string[];
  /** Signals to send to approvals. */
  tell: OutgoingSignal[];
};

type GateEvent = {
  kind: 'approval-requested' | 'approval-decided';
  data: { [key: string]: string | number };
};
export type GateDraft<G extends string> = {
  state: Gated<G>;
  now: number;
  emit: (event: GateEvent) => void;
};

export const gateOf = <G extends string>(
  { approvals }: Gated<G>['record'],
  gate: G,
): GateApproval<G> | undefined => approvals.filter((a) => a.gate === gate).at(-1);

/** Requests a new approval for the current plan, and returns its number. Each attempt is a separate approval. */
export const requestApproval = <G extends string>(draft: GateDraft<G>, gate: G, policy: string): string => {
  const { state, now, emit } = draft;
  const { record } = state;
  const attempt = record.approvals.filter((a) => a.gate === gate).length + 1;
  const no = `${record.no}.${gate}.${attempt}`;
  const { planHash } = record;
  record.approvals.push({
    gate,
    attempt,
    no,
    policy,
    planHash,
    state: 'pending',
    at: now,
    mayNotExecute: [],
  });
  state.asking.push(no);
  emit({ kind: 'approval-requested', data: { approval: no, gate, attempt, policy } });
  return no;
};

type Body = Extract<ApprovalCommand, { name: 'begin-execution' | 'withdraw' | 'edited' }>;

const queueSignal = <G extends string>(
  { state, now }: Pick<GateDraft<G>, 'state' | 'now'>,
  no: string,
  about: Pick<Body, 'name' | 'body'>,
): void => {
  const head = { id: `${no}/${about.name}`, actor: systemActor, receivedAt: now, requestId: no };
  state.tell.push({ no, command: { ...head, ...about } as Body });
};

/**
 * Execution is confirmed only when the approval reports `executing`, because a signature may be revoked at the same
 * moment.
 */
export const beginExecution = <G extends string>(
  draft: GateDraft<G>,
  approval: GateApproval<G>,
  { id, name }: Pick<Actor, 'id' | 'name'>,
): void => {
  if (approval.begun) return;
  approval.begun = true;
  queueSignal(draft, approval.no, { name: 'begin-execution', body: { executor: { id, name: name ?? id } } });
};

const isOpen = ({ state }: GateApproval<string> | Outcome): boolean =>
  state === 'pending' || state === 'approved';

export const withdraw = <G extends string>(
  draft: GateDraft<G>,
  approval: GateApproval<G>,
  reason: string,
): void => {
  approval.state = 'withdrawn';
  queueSignal(draft, approval.no, { name: 'withdraw', body: { reason } });
};

export const withdrawAll = <G extends string>(draft: GateDraft<G>, reason: string): void => {
  for (const approval of draft.state.record.approvals.filter(isOpen)) withdraw(draft, approval, reason);
};

/**
 * Voids the approvals of the old plan and requests new ones. Work that has begun stays approved, but nothing else may
 * begin.
 */
export const voidAll = <G extends string>(draft: GateDraft<G>, planType: string, reason: string): void => {
  const { no: id, planHash: hash, planVersion: version, approvals } = draft.state.record;
  for (const { no } of approvals.filter(isOpen))
    queueSignal(draft, no, {
      name: 'edited',
      body: { record: { type: planType, id, version, hash }, reason },
    });
  withdrawAll(draft, reason);
  for (const approval of approvals) if (approval.state === 'executing') approval.replaced = true;
};

/** Returns the approval if it could not be opened. It must then be requested again. */
export const handleApprovalOpened = <G extends string>(
  { state }: Pick<GateDraft<G>, 'state'>,
  { no, failed }: { no: string; failed?: string },
): GateApproval<G> | undefined => {
  state.asking = state.asking.filter((one) => one !== no);
  const approval = state.record.approvals.find((a) => a.no === no);
  if (failed === undefined || approval?.state !== 'pending') return undefined;
  approval.state = 'withdrawn';
  return approval;
};

/**
 * Handles an approval's report of its state. Returns the approval if its state has changed. Reports that the run does
 * not wait for are ignored.
 */
export const handleOutcome = <G extends string>(
  { state: { record }, now, emit }: GateDraft<G>,
  { no, state, mayNotExecute }: Outcome,
): GateApproval<G> | undefined => {
  const approval = record.approvals.find((a) => a.no === no);
  if (!approval || approval.state === 'withdrawn' || approval.state === state) return undefined;
  // Execution cannot be revoked once it has begun.
  if (approval.state === 'executing') return undefined;
  approval.state = state;
  approval.at = now;
  approval.mayNotExecute = mayNotExecute;
  emit({ kind: 'approval-decided', data: { approval: no, gate: approval.gate, outcome: state } });
  if (state === 'pending') delete approval.begun;
  return approval;
};

/** Under a policy without an execution step, an approval closes once it is approved and takes no more signals. */
export const handleSignalSent = <G extends string>(
  { state }: Pick<GateDraft<G>, 'state'>,
  { id, no, gone }: { id: string; no: string; gone: boolean },
): void => {
  state.tell = state.tell.filter(({ command }) => command.id !== id);
  const approval = state.record.approvals.find((a) => a.no === no);
  if (gone && approval?.state === 'approved' && approval.begun) approval.state = 'executing';
};

/**
 * For a run that is restarted from its record: queues the requests and withdrawals that may have been lost, and returns
 * the outcomes to handle again. `stored` has the state of each of its approvals that is in the store.
 */
export const resumeGates = <G extends string>(draft: GateDraft<G>, stored: readonly Outcome[]): Outcome[] => {
  const missed: Outcome[] = [];
  for (const approval of draft.state.record.approvals) {
    const { no } = approval;
    const actual = stored.find((one) => one.no === no);
    if (!actual) {
      if (approval.state === 'pending') draft.state.asking.push(no);
    } else if (isOpen(approval)) {
      if (approval.begun) approval.state = 'pending';
      delete approval.begun;
      missed.push(actual);
    } else if (approval.state === 'withdrawn' && isOpen(actual))
      queueSignal(draft, no, { name: 'withdraw', body: { reason: english('run.workflowLost') } });
  }
  return missed;
};
