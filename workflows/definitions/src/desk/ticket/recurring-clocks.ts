/** Recurring clocks: the next public update, and the reply to the next customer message. */
import { termsOfLevel } from '@perennial/domain/contracts/contract/rules';
import { beginClock, type Cause, restartClock } from '@perennial/domain/contracts/sla/clock/rules';
import type { ClockPolicy } from '@perennial/domain/contracts/sla/policy/rules';
import { policyRefOf } from '@perennial/domain/contracts/sla/policy/start/rules';
import { causeOf, clockNamed, isLive, markForReplanning, putClock } from './clocks.ts';
import type { Draft } from './draft.ts';

const reminder = (everyMs: number): ClockPolicy => ({
  name: 'update',
  goal: 'update',
  kind: 'ola',
  target: { ms: everyMs },
  hours: { kind: '24x7' },
  pausesOn: ['customer', 'window'],
  startsOn: 'opened',
  warnAtPct: [],
  steps: [],
});

const restart = (draft: Draft, policy: ClockPolicy, since: number, cause: Cause): void => {
  const { state } = draft;
  const old = clockNamed(state, policy.name);
  const fresh = beginClock(policy, state.record.level, since, policyRefOf(state.terms));
  putClock(state, old ? restartClock(old, fresh) : fresh);
  markForReplanning(state, policy.name, old ? cause : undefined);
};

/** Starts or restarts the clock for the next public update, or removes it if the level has none. */
export const syncUpdateClock = (draft: Draft, since: number | undefined, cause: Cause): void => {
  const { state } = draft;
  const everyMs = termsOfLevel(state.terms, state.record.level).updateEveryMs;
  const old = clockNamed(state, 'update');
  if (everyMs === undefined || since === undefined) {
    if (old && everyMs === undefined) putClock(state, { ...old, state: 'cancelled' });
    return;
  }
  restart(draft, reminder(everyMs), since, cause);
};

/** A public update at `at` makes the next one due one interval later. */
export const updatedPublicly = (draft: Draft, at: number): void => {
  draft.state.record.milestones.lastPublicUpdateAt = at;
  syncUpdateClock(draft, at, causeOf(draft, 'next-update', at));
};

const updatePolicy = ({ state }: Draft): ClockPolicy | undefined =>
  termsOfLevel(state.terms, state.record.level).clocks.find((p) => p.goal === 'next-response');

/** Several messages share one clock, which starts at the first unanswered one. */
export const handleMessage = (draft: Draft, at: number): void => {
  const policy = updatePolicy(draft);
  if (!policy) return;
  const old = clockNamed(draft.state, policy.name);
  if (old && isLive(old)) return;
  restart(draft, policy, at, causeOf(draft, 'next-message', at));
};
