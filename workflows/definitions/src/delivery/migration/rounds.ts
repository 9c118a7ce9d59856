/** Schedules sync rounds: immediately at first, then with a backoff that is longer when idle. */
import type { Delta, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { Draft } from './draft.ts';
import { type StepName, stepKey, type Work } from './keys.ts';
import type { WorkflowState } from './state.ts';

const firstWaitMs = 1_000;
/** Maximum interval between rounds, with and without changes. */
const maxWaitMs = { busy: 15_000, idle: 5 * 60_000 };

/** Whether the changes made during the copy must still be applied before verification. */
export const followsFirst = ({ phase, terms, delta }: MigrationRecord): boolean =>
  phase === 'verify' && terms.followsFirst === true && delta?.caughtUp === false;

/** The current sync step and its state. */
const followed = (record: MigrationRecord): [StepName, Delta | undefined] | undefined => {
  const { phase, delta, reverse } = record;
  if (phase === 'delta' || phase === 'go-no-go' || followsFirst(record)) return ['applyDelta', delta];
  return phase === 'hypercare' ? ['applyReverse', reverse] : undefined;
};

export const nextRoundAt = (record: MigrationRecord): number | undefined => {
  const [, delta] = followed(record) ?? [];
  return delta && delta.stoppedAt === undefined
    ? (delta.lastAt ?? delta.startedAt) + (delta.restMs ?? 0)
    : undefined;
};

/** Each round has its own key, derived from the previous round. */
export const roundsDue = (state: WorkflowState, now: number): Work[] => {
  const at = nextRoundAt(state.record);
  const [step, delta] = followed(state.record) ?? [];
  return at === undefined || at > now || step === undefined
    ? []
    : [{ key: `${stepKey(state, step)}/${delta?.lastAt ?? 0}/${delta?.applied ?? 0}`, step }];
};

export const addRound = (
  { state, now }: Draft,
  delta: Delta | undefined,
  { applied = 0, lagMs, caughtUp = 0 }: Record<string, number>,
): void => {
  if (!delta) return;
  delta.lastAt = now;
  delta.applied += applied;
  delta.caughtUp = caughtUp === 1;
  if (lagMs !== undefined) delta.lagMs = lagMs;
  if (!delta.caughtUp) delete delta.restMs;
  else
    delta.restMs = Math.min(
      maxWaitMs[applied > 0 ? 'busy' : 'idle'],
      delta.restMs === undefined ? firstWaitMs : delta.restMs * 2,
    );
  if (applied > 0) state.unshown = true;
};

/** Counts are totals, not increments: a rejected row may be replicated later. */
export const addReverse = (draft: Draft, counts: Record<string, number>): void => {
  const { reverse } = draft.state.record;
  if (!reverse) return;
  addRound(draft, reverse, counts);
  const { carried = reverse.carried, held = reverse.held, listed = reverse.listed } = counts;
  Object.assign(reverse, { carried, held, listed });
};
