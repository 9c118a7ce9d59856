/** Handles step results. Anything but a full pass blocks the run or backs out the cutover. */

import type { Finding, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { unmigratedFinding } from '@perennial/domain/delivery/migration/run/rules';
import type { Verdict } from '@perennial/domain/delivery/migration/verdict/rules';
import { asReason, clauses, evidenceIn, fromField, msg, type Text, toField } from '@perennial/messages/plain';
import { shortReason } from '../../platform/flow/draft.ts';
import type { StepResult } from './activities.ts';
import { handleBatch } from './batches.ts';
import { backOut } from './cutover.ts';
import { block, type Draft } from './draft.ts';
import { rollbackStepNow } from './hypercare.ts';
import { type StepName, type Work, workFor } from './keys.ts';
import { ownText } from './own-text.ts';
import { passStep } from './pass-step.ts';
import { scheduleRecheck } from './recheck.ts';
import { cancelRollback, mayCancelRollback } from './rollback.ts';
import { handleStalled } from './stalled.ts';
import type { WorkflowState } from './state.ts';
import { handleTables, updateCounts } from './tables.ts';
import { reloads } from './throttle.ts';
import { pendingWork } from './work.ts';

const rollbackChecks: readonly StepName[] = ['checkReverse', 'verifyReverse'];

/**
 * Steps whose findings describe the data and can be accepted as risks. Other findings mean unfinished work.
 */
const waivable: readonly StepName[] = [
  'checkTarget',
  'compareAll',
  'profile',
  'reconcile',
  'verifyTable',
  'verifyInvariants',
  'verifyTouched',
  ...rollbackChecks,
];

/** Rows that stay in the new system, where `later-writes` lists them. Their number grows until the freeze. */
const rowsLeftBehind = ['L0.back.listed', 'L0.back.held'];

/**
 * Rows that were quarantined since an acceptance need one of their own. In a rollback it covers a table's later rows, but any
 * other finding only as it was signed.
 */
const isAccepted = (
  { record, settlesLossFirst }: WorkflowState,
  { step }: Work,
  { table, id, evidence }: Finding,
): boolean => {
  const isExact = rollbackChecks.includes(step)
    ? !(settlesLossFirst && rowsLeftBehind.includes(id))
    : id === 'L0.held-back' && step !== 'verifyTable';
  return record.risks.some(
    (r) => r.table === table && r.finding === id && (!isExact || r.evidence === evidence),
  );
};

/** Final sync rounds: any write that they miss is lost. */
const lastRounds: readonly StepName[] = ['lastDelta', 'closeReverse', 'returnWrites'];
const mustBeLast = (record: MigrationRecord, { step }: Work): boolean =>
  lastRounds.includes(step) || (step === 'applyReverse' && rollbackStepNow(record) === 'apply-reverse');

/**
 * Unaccepted findings block regardless of the verdict. A non-passing verdict blocks even without findings.
 */
const openFindings = (
  state: WorkflowState,
  work: Work,
  { verdict, findings, counts = {} }: StepResult,
): Finding[] => {
  const { record } = state;
  const named = findings.map((f) => (work.table === undefined ? f : { ...f, table: work.table }));
  const open = named.filter((f) => !waivable.includes(work.step) || !isAccepted(state, work, f));
  if (mustBeLast(record, work) && counts.caughtUp !== 1)
    return [
      ...open,
      {
        id: '',
        verdict: 'inconclusive',
        ...ownText(record, 'evidence', msg('run.stepUnfinished', { migrationStep: work.step })),
      },
    ];
  if (verdict === 'passed' || named.length > 0) return open;
  return [
    {
      id: '',
      verdict,
      ...ownText(record, 'evidence', msg('run.stepSilent', { migrationStep: work.step, verdict })),
    },
  ];
};

/** The list of unmigrated tables is in a blocker of its own, and would not fit into a reason. */
const inBrief = (finding: Finding): Text =>
  finding.id === unmigratedFinding ? msg('run.enteredOutsidePlan') : evidenceIn(finding);

const blockBy = (draft: Draft, { step, table }: Work, findings: Finding[]): void => {
  for (const { id, table: of = table, verdict, ...finding } of findings)
    block(draft, {
      step,
      ...(of === undefined ? {} : { table: of }),
      ...(id === '' ? {} : { finding: id }),
      verdict,
      ...asReason(finding),
      waivable: id !== '' && waivable.includes(step),
    });
};

const passTable = ({ state }: Draft, name: string, verdict: Verdict): void => {
  const table = state.record.tables.find((t) => t.name === name);
  if (table) Object.assign(table, { state: 'verified', verdict });
  // No event triggers a flush here, and another table may block for days. Older runs set no timer for this.
  if (state.record.terms.followsFirst) state.unshown = true;
};

/** The source is frozen during a cutover, so a failure backs out immediately. */
const isCutoverUnderWay = ({ phase, cutover, abort }: MigrationRecord): boolean =>
  (phase === 'cut-over' || phase === 'smoke') && !cutover?.backOut && !abort;

/** Until users are switched back, a failure cancels the rollback and unfreezes the new system. */
const isCancellableRollback = (record: MigrationRecord): boolean =>
  rollbackStepNow(record) !== undefined && mayCancelRollback(record);

const current = ({ state, now }: Draft, key: string): Work | undefined =>
  pendingWork(state, now).find((w) => w.key === key);

export const handleResult = (draft: Draft, key: string, answer: StepResult): void => {
  const { record } = draft.state;
  const work = current(draft, key);
  if (!work) return;
  if (work.tables) {
    handleBatch(draft, work, answer);
    return;
  }
  updateCounts(record, answer.accounts);
  // A rollback runs its own check for lost writes.
  if (!record.rollback && (work.step === 'applyReverse' || work.step === 'closeReverse'))
    handleStalled(draft, work.step === 'applyReverse' ? answer.stalled : []);
  const open = openFindings(draft.state, work, answer);
  if (work.step === 'probe' && open.length === 0) {
    const fault = handleTables(draft, answer.tables);
    if (fault !== undefined) {
      block(draft, { step: work.step, ...ownText(record, 'reason', fault), waivable: false });
      return;
    }
  }
  const table = record.tables.find((t) => t.name === work.table);
  if (table && work.step === 'verifyTable') table.verdict = answer.verdict;
  if (open.length > 0) {
    if (scheduleRecheck(draft, work)) return;
    const reason = stepReason(work, clauses(open.map(inBrief)));
    if (isCancellableRollback(record) || (answer.freezeExpired && rollbackStepNow(record) === 'unflip')) {
      cancelRollback(draft, reason);
      // Keep waivable findings, so that they can be accepted before the next attempt.
      if (waivable.includes(work.step)) blockBy(draft, work, open);
      return;
    }
    blockBy(draft, work, open);
    if (isCutoverUnderWay(record)) backOut(draft, reason);
  } else if (work.step === 'verifyTable' && work.table !== undefined)
    passTable(draft, work.table, answer.verdict);
  else passStep(draft, work, answer.counts);
};

const stepReason = ({ step }: Work, why: Text): Text =>
  fromField('reason', shortReason(toField('reason', msg('run.atStep', { migrationStep: step, why }))));

export const handleFailure = (draft: Draft, key: string, reason: Text): void => {
  const work = current(draft, key);
  if (!work) return;
  if (work.tables) {
    handleBatch(draft, work);
    return;
  }
  if (isCutoverUnderWay(draft.state.record)) {
    backOut(draft, stepReason(work, reason));
    return;
  }
  if (isCancellableRollback(draft.state.record)) {
    cancelRollback(draft, stepReason(work, reason));
    return;
  }
  const { step, table } = work;
  block(draft, {
    step,
    ...(table === undefined ? {} : { table }),
    ...toField('reason', reason),
    // The old system may be gone permanently; losing the rollback option can then be accepted as a risk.
    ...(step === 'closeReverse' ? { finding: 'way-back', waivable: true } : { waivable: false }),
  });
};

/** Marks a check as passed once its last blocker has been accepted as a risk. */
export const passAccepted = (draft: Draft, step: string, table: string | undefined): void => {
  const { state, now } = draft;
  const { blockers } = state.record;
  if (blockers.some((b) => b.step === step && (step !== 'verifyTable' || b.table === table))) return;
  // Other work may be running by now, so `pendingWork` may not list the accepted check.
  if (step === 'compareAll' || step === 'reconcile' || step === 'checkTarget') {
    passStep(draft, workFor(state, step));
    return;
  }
  if (state.record.terms.fullChecks && reloads.includes(state.record.phase)) {
    if (step === 'verifyTable' && table !== undefined) passTable(draft, table, verdictOfTable(draft, table));
    else if (step === 'verifyInvariants') passStep(draft, workFor(state, step));
    return;
  }
  const work = pendingWork(state, now).find(
    (w) => w.step === step && w.table === (step === 'verifyTable' ? table : undefined),
  );
  if (!work) return;
  if (step === 'verifyTable' && table !== undefined) passTable(draft, table, verdictOfTable(draft, table));
  else if (step !== 'verifyTouched') passStep(draft, work);
};

const verdictOfTable = ({ state: { record } }: Draft, name: string): Verdict =>
  record.tables.find((t) => t.name === name)?.verdict ?? 'failed';
