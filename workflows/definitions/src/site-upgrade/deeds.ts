/** The way to a release and the way back, as lists of what is done; the first that is not done yet comes next. */
import { isGoingBack, type SiteRollback, type StageRun } from '@perennial/domain/upgrade/site/rules';
import type { SiteTerms, StepTerms } from '@perennial/domain/upgrade/site/terms/rules';
import type { WorkflowState } from './state.ts';

export type Deed = {
  /** `run install`, `undo install`, or the name of a check. */
  name: string;
  stage: StageRun['stage'];
} & ({ does: 'run' | 'undo'; step: StepTerms } | { does: 'preflight' | 'measure' | 'verify' | 'watch' });

const run = (stage: Deed['stage'], step: StepTerms | undefined): Deed[] =>
  step ? [{ name: `run ${step.id}`, stage, does: 'run', step }] : [];
const undo = (stage: Deed['stage'], step: StepTerms | undefined): Deed[] =>
  step ? [{ name: `undo ${step.id}`, stage, does: 'undo', step }] : [];

export const wayThere = (terms: SiteTerms): Deed[] => {
  const { backup, restoreCheck, drain, snapshot, apply, migrate } = terms;
  return [
    { name: 'pre-flight', stage: 'pre-flight', does: 'preflight' },
    ...run('backup', backup),
    ...run('backup', restoreCheck),
    ...run('drain', drain),
    // Once nobody writes any more.
    { name: 'invariants', stage: 'drain', does: 'measure' },
    ...run('snapshot', snapshot),
    ...apply.flatMap((step) => run('apply', step)),
    ...migrate.flatMap((step) => run('migrate', step)),
    { name: 'verify', stage: 'verify', does: 'verify' },
    ...undo('restore-service', drain),
    ...(terms.soakMs > 0 ? [{ name: 'watch', stage: 'soak', does: 'watch' } as const] : []),
  ];
};

/** Users are off the system, or about to be let in again. */
export const isDown = ({ stage, does }: Deed): boolean =>
  does !== 'watch' && stage !== 'pre-flight' && stage !== 'backup';

/** Whether a step that was begun can only be taken back by the snapshot, and with it whatever was written since. */
export const needsSnapshot = (terms: SiteTerms, begun: readonly string[]): boolean =>
  [...terms.apply, ...terms.migrate].some((step) => begun.includes(step.id) && !step.hasUndo);

/**
 * Every step that may have taken effect, the last first; then the proof that all is as before, and users are let in. Where
 * only users were taken off, there is nothing to prove but that they can work.
 */
export const wayBack = (
  terms: SiteTerms,
  {
    begun,
    fromService,
    restores: isCalled = false,
  }: Pick<SiteRollback, 'begun' | 'fromService' | 'restores'>,
): Deed[] => {
  const { drain } = terms;
  const restores = isCalled || needsSnapshot(terms, begun);
  const steps = [...terms.apply, ...terms.migrate].filter(({ id }) => begun.includes(id));
  const back = drain && (fromService || begun.includes(drain.id)) ? undo('rollback', drain) : [];
  if (steps.length === 0) return [...back, { name: 'watch', stage: 'rollback', does: 'watch' }];
  return [
    ...(fromService ? run('rollback', drain) : []),
    // Compensations keep what users wrote since the upgrade: that is what has to be there afterwards.
    ...(fromService && !restores
      ? [{ name: 'invariants', stage: 'rollback', does: 'measure' } as const]
      : []),
    ...steps.reverse().flatMap((step) => (step.hasUndo ? undo('rollback', step) : [])),
    ...(restores ? undo('rollback', terms.snapshot) : []),
    { name: 'verify', stage: 'rollback', does: 'verify' },
    ...back,
  ];
};

export const wayOf = ({ record, terms }: WorkflowState): Deed[] =>
  record.rollback && isGoingBack(record) ? wayBack(terms, record.rollback) : wayThere(terms);

/** Undefined at the end of the way. */
export const nextDeed = (state: WorkflowState): Deed | undefined =>
  wayOf(state).find(({ name }) => !state.done.includes(name));
