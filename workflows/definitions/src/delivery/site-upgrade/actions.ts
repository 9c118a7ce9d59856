/** The ordered actions (steps and checks) of an upgrade and of a rollback. */

import type { PerformerRole, TaskKind, TaskTerms } from '@perennial/domain/delivery/upgrade/manual/rules';
import { copyCheck } from '@perennial/domain/delivery/upgrade/safety-copy/rules';
import {
  isRollingBack,
  type SiteRollback,
  type StageRun,
} from '@perennial/domain/delivery/upgrade/site/rules';
import type { SiteTerms, StepTerms } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { holdCheck } from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import type { WorkflowState } from './state.ts';

export type Action = {
  /** `run install`, `undo install`, or the name of a check. */
  name: string;
  stage: StageRun['stage'];
  /** Set if a person does it. */
  task?: TaskTerms;
} & (
  | { does: 'run' | 'undo'; step: StepTerms }
  | {
      does:
        | 'deliver'
        | 'preflight'
        | 'measure'
        | 'compare'
        | 'count'
        | 'copy'
        | 'hold'
        | 'verify'
        | 'watch'
        | 'report';
    }
);

const byHand = (
  kind: TaskKind,
  { id, timeoutMs }: StepTerms,
  role: PerformerRole | undefined,
): Pick<Action, 'task'> => (role ? { task: { kind, id, role, timeoutMs } } : {});

const run = (stage: Action['stage'], step: StepTerms | undefined): Action[] =>
  step ? [{ name: `run ${step.id}`, stage, does: 'run', step, ...byHand('run', step, step.runBy) }] : [];
const undo = (stage: Action['stage'], step: StepTerms | undefined): Action[] =>
  step ? [{ name: `undo ${step.id}`, stage, does: 'undo', step, ...byHand('undo', step, step.undoBy) }] : [];
const reports = (stage: Action['stage'], when: 'before' | 'after', tasks: TaskTerms[] = []): Action[] =>
  tasks.map((task) => ({ name: `${when} ${task.id}`, stage, does: 'report', task }));
const measure = (stage: Action['stage'], { manual }: SiteTerms): Action[] => [
  { name: 'invariants', stage, does: 'measure' },
  ...reports(stage, 'before', manual?.invariants),
];
const compare = (stage: Action['stage'], { compareMs, manual }: SiteTerms): Action[] => [
  ...(compareMs === undefined ? [] : [{ name: 'compare', stage, does: 'compare' } as const]),
  ...reports(
    stage,
    'after',
    manual?.invariants.map((task) => ({ ...task, kind: 'compare' })),
  ),
];
/** People come first, because `verify` marks the end of the verification. */
const verify = (stage: Action['stage'], { manual }: SiteTerms): Action[] => [
  ...reports(stage, 'after', manual?.after),
  { name: 'verify', stage, does: 'verify' },
];

export const holdAction = holdCheck;
/** A restore brings back the jobs and privileges of the snapshot, so the site must note anew what to release. */
export const holdAfterRestore = `${holdCheck} restored`;

/** Nobody else writes to a scratch copy, and the vendor's commands would reach the live site's services. */
const hold = (stage: Action['stage'], { writerHoldMs, scratch }: SiteTerms, name = holdAction): Action[] =>
  writerHoldMs === undefined || scratch ? [] : [{ name, stage, does: 'hold' }];

/** It needs no window, so it is not part of `upgradeActions`. */
const deliver: Action = { name: 'deliver', stage: 'pre-flight', does: 'deliver' };

export const countLoss: Action = { name: 'count-loss', stage: 'rollback', does: 'count' };

export const saveCopy: Action = { name: copyCheck, stage: 'rollback', does: 'copy' };

/** A scratch copy holds nothing that its live site lacks. */
export const savesCopies = ({ safetyCopy, scratch }: SiteTerms): boolean =>
  safetyCopy !== undefined && !scratch;

/** Without a `drain`, users are back as soon as the application starts. */
export const letsUsersIn = ({ drain, stop }: SiteTerms, action: Action): boolean =>
  action.does === 'undo' && action.step.id === (drain ?? stop)?.id;

export const upgradeActions = (terms: SiteTerms): Action[] => {
  const { backup, restoreCheck, drain, stop, snapshot, apply, migrate } = terms;
  return [
    { name: 'pre-flight', stage: 'pre-flight', does: 'preflight' },
    ...reports('pre-flight', 'before', terms.manual?.before),
    ...run('backup', backup),
    ...run('backup', restoreCheck),
    ...run('drain', drain),
    ...run('drain', stop),
    ...hold('drain', terms),
    // Measured after writes have stopped.
    ...measure('drain', terms),
    ...run('snapshot', snapshot),
    ...apply.flatMap((step) => run('apply', step)),
    ...migrate.flatMap((step) => run('migrate', step)),
    ...compare('verify', terms),
    ...undo('verify', stop),
    ...verify('verify', terms),
    ...undo('restore-service', drain),
    ...(terms.soakMs > 0 ? [{ name: 'watch', stage: 'soak', does: 'watch' } as const] : []),
  ];
};

/** Whether the action runs during downtime. */
export const isDown = ({ stage, does }: Action): boolean =>
  does !== 'watch' && stage !== 'pre-flight' && stage !== 'backup';

/** Whether a started step has no `undo`. Restoring the snapshot instead discards later writes. */
export const needsSnapshot = (terms: SiteTerms, begun: readonly string[]): boolean =>
  [...terms.apply, ...terms.migrate].some((step) => begun.includes(step.id) && !step.hasUndo);

/** Whether a rollback discards everything that was written since the upgrade. */
export const restoresData = (terms: SiteTerms, begun: readonly string[]): boolean =>
  needsSnapshot(terms, begun) || terms.migrate.some((step) => begun.includes(step.id) && step.undoRestores);

/**
 * Undoes started steps in reverse order, verifies the result and restores service. If users were only drained, a
 * health check is enough.
 */
export const rollbackActions = (
  terms: SiteTerms,
  {
    begun,
    fromService,
    restores: isCalled = false,
    guard,
    reopening,
    copy,
    afterTests,
  }: Pick<SiteRollback, 'afterTests' | 'begun' | 'fromService' | 'restores' | 'guard' | 'reopening' | 'copy'>,
): Action[] => {
  const { drain, stop } = terms;
  const restores = isCalled || needsSnapshot(terms, begun);
  const steps = [...terms.apply, ...terms.migrate].filter(({ id }) => begun.includes(id));
  const back = drain && (fromService || begun.includes(drain.id)) ? undo('rollback', drain) : [];
  const start = stop && begun.includes(stop.id) ? undo('rollback', stop) : [];
  if (reopening) return [...start, ...back];
  if (steps.length === 0) return [...start, ...back, { name: 'watch', stage: 'rollback', does: 'watch' }];
  return [
    ...(fromService ? run('rollback', drain) : []),
    ...run('rollback', stop),
    ...hold('rollback', terms),
    // Earlier releases saved only a signed loss, with these steps.
    ...(guard === 'backup' && !copy
      ? [terms.backup, terms.restoreCheck].flatMap((step) => run('rollback', step))
      : []),
    ...(guard ? [countLoss] : []),
    // Undo steps preserve users' later writes, so the invariants need a new baseline.
    ...((fromService || afterTests) && !restores && !restoresData(terms, begun)
      ? measure('rollback', terms)
      : []),
    // Any `undo` script may destroy data, so the copy precedes them all.
    ...(copy?.isDue
      ? [{ ...saveCopy, ...byHand('copy', { ...terms.backup, id: copyCheck }, terms.backup.runBy) }]
      : []),
    ...steps.reverse().flatMap((step) => (step.hasUndo ? undo('rollback', step) : [])),
    ...(restores ? [...undo('rollback', terms.snapshot), ...hold('rollback', terms, holdAfterRestore)] : []),
    ...compare('rollback', terms),
    ...start,
    ...verify('rollback', terms),
    ...back,
  ];
};

export const actionsOf = ({ record, terms }: WorkflowState): Action[] => {
  if (!record.rollback || !isRollingBack(record))
    return [
      ...(terms.scratch ?? []).flatMap((step) => run('pre-flight', step)),
      ...(terms.delivers ? [deliver] : []),
      ...upgradeActions(terms),
    ];
  return record.rollback.reopening && record.downSince === undefined
    ? []
    : rollbackActions(terms, record.rollback);
};

/** Undefined when all actions are done. The safety copy is listed only while the record says that it is due. */
export const nextAction = (state: WorkflowState): Action | undefined =>
  actionsOf(state).find(({ name, does }) => does === 'copy' || !state.done.includes(name));

/** The attempt in the action's order key. */
export const attemptOf = ({ record, interrupted }: WorkflowState, { name, stage }: Action): number =>
  interrupted?.name === name && interrupted.stage === stage ? interrupted.attempt : record.attempt;
