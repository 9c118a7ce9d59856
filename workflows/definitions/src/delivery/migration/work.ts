/** Derives the pending work purely from the state, so that it survives continue-as-new. */

import type { CleanUpStep } from '@perennial/domain/delivery/migration/run/abort/rules';
import { hasBegunLoad } from '@perennial/domain/delivery/migration/run/load/rules';
import {
  type Compensation,
  type CutoverStep,
  cutoverSteps,
  type MigrationRecord,
  type Outcome,
  type TableRun,
} from '@perennial/domain/delivery/migration/run/rules';
import { interruptionOf } from '@perennial/domain/platform/flow/interruption/rules';
import { gateOf } from '../../platform/flow/gates.ts';
import { batchWork, copyingBatches, inBatches } from './batches.ts';
import { catchUpWork, isChecked, nextCheck } from './checks.ts';
import { hypercareWork, nextRollbackStep } from './hypercare.ts';
import { isDone, type StepName, stepKey, type Work, workFor } from './keys.ts';
import { followsFirst, roundsDue } from './rounds.ts';
import type { WorkflowState } from './state.ts';
import { loadSteps } from './tables.ts';
import { pendingPaceUpdate } from './throttle.ts';

/** Tables verified side by side. */
const verifiedAtOnce = 2;

/** The first unfinished step, if any. */
const firstUnfinished = (state: WorkflowState, steps: readonly StepName[]): Work[] =>
  steps
    .filter((step) => !isDone(state, step))
    .slice(0, 1)
    .map((step) => workFor(state, step));

const hasAll = (tables: TableRun[], ...states: TableRun['state'][]): boolean =>
  tables.length > 0 && tables.every((t) => states.includes(t.state));

type Tables = Pick<MigrationRecord, 'tables'>;
export const allCopied = ({ tables }: Tables): boolean => hasAll(tables, 'copied', 'verified', 'sealed');
const allVerified = ({ tables }: Tables): boolean => hasAll(tables, 'verified', 'sealed');
const allSealed = ({ tables }: Tables): boolean => hasAll(tables, 'sealed');

/** Verification pauses at this many blockers, because every payload of the workflow contains them all. */
const maxBlockers = 400;

const verificationWork = (state: WorkflowState): Work[] => {
  const { record } = state;
  if (!allCopied(record)) return [];
  const blocked = new Set(record.blockers.map((b) => b.table));
  const tables = record.tables.filter((t) => t.state === 'copied' && !blocked.has(t.name));
  if (tables.length === 0) {
    const reportsAll = record.phase === 'rehearsal' && record.terms.fullChecks;
    return allVerified(record) || reportsAll ? nextCheck(state) : [];
  }
  if (record.terms.fullChecks && record.blockers.length >= maxBlockers) return [];
  // Batches first: a table that leaves its batch must not displace work that is under way.
  return inBatches(tables)
    .sort(([a], [b]) => Number(a.batch === undefined) - Number(b.batch === undefined))
    .slice(0, verifiedAtOnce)
    .map((some) =>
      some[0].batch === undefined
        ? workFor(state, 'verifyTable', some[0].name)
        : batchWork(state, 'verifyTables', some),
    );
};

const rehearsalWork = (state: WorkflowState): Work[] => {
  const prepared = firstUnfinished(state, ['prepareRehearsal']);
  if (prepared.length > 0) return prepared;
  const left = verificationWork(state);
  if (left.length > 0) return left;
  return allVerified(state.record) && isChecked(state) ? firstUnfinished(state, ['endRehearsal']) : [];
};

const cutoverActivities: Record<CutoverStep, StepName> = {
  'freeze': 'freeze',
  'barrier': 'barrier',
  'last-delta': 'lastDelta',
  'verify-touched': 'verifyTouched',
  'verify-invariants': 'verifyInvariants',
  'set-sequences': 'setSequences',
  'start-reverse': 'startReverse',
  'flip': 'flip',
  'smoke': 'smoke',
};
export const cutoverStepOf = (step: StepName): CutoverStep | undefined =>
  cutoverSteps.find((name) => cutoverActivities[name] === step);
export const nextCutoverStep = ({ cutover }: MigrationRecord): CutoverStep | undefined =>
  cutoverSteps.find((step) => !cutover?.done.includes(step));

const compensationActivities: Record<Compensation, StepName> = {
  'unfreeze': 'unfreeze',
  'unflip': 'unflip',
  'return-writes': 'returnWrites',
  'stop-reverse': 'stopReverse',
};

const cutoverWork = (state: WorkflowState): Work[] => {
  const { cutover } = state.record;
  if (!cutover) return [];
  if (cutover.backOut) {
    const last = cutover.undo.at(-1);
    return last === undefined
      ? []
      : [
          {
            key: `${stepKey(state, 'undo')}/${cutover.undo.length}/${last}`,
            step: compensationActivities[last],
          },
        ];
  }
  const next = nextCutoverStep(state.record);
  return cutover.frozenAt === undefined || next === undefined
    ? []
    : [workFor(state, cutoverActivities[next])];
};

export const isCopying = ({ tables }: MigrationRecord): boolean => tables.some((t) => t.state === 'copying');

/** Abort steps in order. They start once any cutover is backed out and all copies have stopped. */
export const abortWork = (state: WorkflowState): Work[] => {
  const { record } = state;
  if (record.cutover && !record.cutover.backOut?.endedAt && record.cutover.frozenAt !== undefined)
    return cutoverWork(state);
  // A batch is not cancelled but waited for: the load is undone only once nobody writes any more.
  if (isCopying(record)) return copyingBatches(state);
  const isLoading = hasBegunLoad(record);
  const steps: CleanUpStep[] = [
    ...(record.rehearsals.some((r) => r.endedAt === undefined) ? (['endRehearsal'] as const) : []),
    ...(isLoading && !record.delta?.stoppedAt ? (['stopDelta'] as const) : []),
    ...(isLoading && !record.abort?.keepsRows ? (['discardLoad'] as const) : []),
    ...(record.terms.staged ? (['clearStaging'] as const) : []),
  ];
  return firstUnfinished(
    state,
    steps.filter((step) => !record.abort?.skipped?.includes(step)),
  );
};

const isBackingOut = ({ cutover }: MigrationRecord): boolean =>
  cutover?.backOut !== undefined && cutover.backOut.endedAt === undefined;

/** What follows the checks of a load-only run. Sequences come after the comparison, which may write rows. */
const afterChecks = ({ terms }: MigrationRecord): StepName[] =>
  terms.loadOnly ? ['setSequences', 'stopDelta', ...(terms.delivers ? (['deliver'] as const) : [])] : [];

export const isLoadComplete = (state: WorkflowState): boolean =>
  allVerified(state.record) &&
  isChecked(state) &&
  firstUnfinished(state, afterChecks(state.record)).length === 0;

/** Either side may have changed while the signature, or the request for it, was awaited. */
export const afterSignOff: StepName[] = ['checkFiles', 'checkTarget'];

const isSignedOff = (record: MigrationRecord): boolean =>
  gateOf(record, 'reconciliation')?.state === 'approved';

/** A run with a cutover closes only when all its steps are done, all tables are final and nothing blocks. */
const mayClose = ({ cutover, tables, delta, reverse, blockers, finish }: MigrationRecord): boolean =>
  finish !== undefined &&
  blockers.length === 0 &&
  cutover !== undefined &&
  !cutover.backOut &&
  cutoverSteps.every((step) => cutover.done.includes(step)) &&
  allSealed({ tables }) &&
  delta?.stoppedAt !== undefined &&
  reverse?.stoppedAt !== undefined;

/** How a run that is not aborted ends, once only its staged values are left to remove. */
export const dueOutcome = (state: WorkflowState): Outcome | undefined => {
  const { record } = state;
  if (record.abort || record.blockers.length > 0) return undefined;
  if (record.rollback && nextRollbackStep(record) === undefined) return 'rolled-back';
  const isAccepted = record.terms.policies.reconciliation
    ? isSignedOff(record) && afterSignOff.every((step) => isDone(state, step))
    : record.terms.loadOnly && isLoadComplete(state);
  return isAccepted || mayClose(record) ? 'closed' : undefined;
};

const phaseWork = (state: WorkflowState, now: number): Work[] => {
  const { record } = state;
  if (record.state === 'ready' || record.outcome !== undefined) return [];
  if (interruptionOf(record) || state.quietUntil !== undefined) return [];
  if (record.abort) return abortWork(state);
  if ((state.isUnconfirmed && !isBackingOut(record)) || record.rollback?.interrupted)
    return [workFor(state, 'findLiveSystem')];
  if (record.terms.staged && dueOutcome(state)) return firstUnfinished(state, ['clearStaging']);
  switch (record.phase) {
    case 'requirements':
      return firstUnfinished(state, ['probe']);
    case 'profile':
      return firstUnfinished(state, ['profile']);
    case 'rehearsal':
      return [...pendingPaceUpdate(state), ...copyingBatches(state), ...rehearsalWork(state)];
    case 'approval':
      return [];
    case 'load':
      return [...pendingPaceUpdate(state), ...copyingBatches(state), ...firstUnfinished(state, loadSteps)];
    case 'verify':
      if (record.terms.loadOnly && isChecked(state)) return firstUnfinished(state, afterChecks(record));
      return [
        ...pendingPaceUpdate(state),
        ...(followsFirst(record) ? roundsDue(state, now) : verificationWork(state)),
      ];
    case 'reconciliation':
      return firstUnfinished(
        state,
        isSignedOff(record) || state.isSignOffAsked ? afterSignOff : ['reconcile'],
      );
    case 'delta':
      return catchUpWork(state, now);
    case 'go-no-go':
      return roundsDue(state, now);
    case 'cut-over':
    case 'smoke':
      return cutoverWork(state);
    case 'hypercare':
      return hypercareWork(state, now);
  }
};

/** Pending work, excluding blocked steps. */
export const pendingWork = (state: WorkflowState, now: number): Work[] => {
  const { blockers } = state.record;
  return phaseWork(state, now).filter(
    (w) => !blockers.some((b) => b.step === w.step && (b.table === w.table || w.table === undefined)),
  );
};
