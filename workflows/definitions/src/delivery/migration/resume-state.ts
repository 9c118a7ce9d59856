/** Rebuilds the state of a migration whose workflow was lost. The stored record may lack its last few steps. */

import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { interruptedStep } from '@perennial/domain/platform/flow/interruption/rules';
import { english, msg, type Text } from '@perennial/messages/plain';
import type { Outcome } from '../../platform/approval/contract.ts';
import { draftOf } from '../../platform/flow/draft.ts';
import { gateOf, resumeGates, withdraw } from '../../platform/flow/gates.ts';
import { advance } from './advance.ts';
import { initialState } from './apply.ts';
import { catchUpAgain } from './checks.ts';
import { backOut } from './cutover.ts';
import { block, type Draft } from './draft.ts';
import { handleOutcome } from './gates.ts';
import { rollbackStepNow } from './hypercare.ts';
import { stepKey } from './keys.ts';
import { ownText } from './own-text.ts';
import type { WorkflowState } from './state.ts';
import { loadSteps, resetTables } from './tables.ts';

/** An activity learns from its heartbeats, within about 4 s, that its workflow has ended. */
const quietMs = 10_000;

const interrupt = (draft: Draft, reason: Text): void => {
  if (!draft.state.record.abort)
    block(draft, {
      step: interruptedStep,
      ...ownText(draft.state.record, 'reason', reason),
      waivable: false,
    });
};

/** No backup holds the staging database, so the customer is asked again once the delivered rows have been checked. */
const postponeSignOff = (draft: Draft): void => {
  const signOff = gateOf(draft.state.record, 'reconciliation');
  if (signOff?.state !== 'pending') return;
  withdraw(draft, signOff, english('run.workflowLost'));
  draft.state.isSignOffAsked = true;
};

/** Copies continue from the ledger in the target, and the phase's checks are repeated. */
const beforeCutover = (draft: Draft): void => {
  const { state, now } = draft;
  const { record } = state;
  // The signature may have begun the load, which an abort then has to undo.
  if (record.phase === 'approval') advance(draft);
  if (record.phase === 'rehearsal') {
    resetTables(draft);
    record.blockers = [];
  }
  if (record.phase === 'load' && record.tables.some(({ attempt }) => attempt > 0))
    state.done = loadSteps.map((step) => stepKey(state, step));
  if (record.terms.delivers) postponeSignOff(draft);
  if (record.phase === 'delta') catchUpAgain(record);
  for (const table of record.tables.filter((one) => one.state === 'copying')) {
    table.state = 'planned';
    delete table.batch;
  }
  state.quietUntil = now + quietMs;
  state.isUnconfirmed = true;
  interrupt(draft, msg('run.interrupted'));
};

/** Users may be locked out, so a cutover that has not switched them is backed out at once, as after any other failure. */
const inCutover = (draft: Draft): void => {
  const { cutover, phase } = draft.state.record;
  if (!cutover) return;
  if (phase === 'smoke' && !cutover.backOut) {
    interrupt(draft, msg('run.interruptedSwitched'));
    return;
  }
  cutover.interrupted = true;
  if (cutover.backOut) return;
  if (draft.now >= cutover.freezeAt) {
    cutover.frozenAt ??= cutover.freezeAt;
    // No event is stored between the freeze and the switch, so any of those steps may have run.
    cutover.undo = cutover.done.includes('freeze')
      ? ['unfreeze', 'stop-reverse', 'return-writes', 'unflip']
      : ['unfreeze'];
  }
  backOut(draft, msg('run.workflowLost'));
};

const inHypercare = (draft: Draft): void => {
  const { record } = draft.state;
  if (!record.rollback && !record.finish) interrupt(draft, msg('run.interruptedLive'));
  if (record.rollback && rollbackStepNow(record) !== undefined) {
    record.rollback.interrupted = true;
    record.blockers = [];
  }
};

/** `approvals`: the stored states of the run's approvals. An abort or an end of hypercare continues by itself. */
export const resumeMigration = (
  record: MigrationRecord,
  approvals: readonly Outcome[],
  now: number,
): WorkflowState => {
  const draft: Draft = draftOf(initialState({ record }, { id: record.workflow.id, runId: '' }), now);
  for (const outcome of resumeGates(draft, approvals)) handleOutcome(draft, outcome);
  if (record.phase === 'hypercare') inHypercare(draft);
  else if (record.phase === 'cut-over' || record.phase === 'smoke') inCutover(draft);
  else if (record.phases.length > 0) beforeCutover(draft);
  advance(draft);
  return draft.state;
};
