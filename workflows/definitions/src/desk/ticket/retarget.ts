/** Changes a ticket's SLA targets after a change of level, contract terms or group. */

import { termsOfLevel } from '@perennial/domain/contracts/contract/rules';
import {
  beginClock,
  type Cause,
  restartClock,
  retargetClock,
} from '@perennial/domain/contracts/sla/clock/rules';
import type { ClockPolicy } from '@perennial/domain/contracts/sla/policy/rules';
import { policyRefOf, startsWith } from '@perennial/domain/contracts/sla/policy/start/rules';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import {
  cancelClocks,
  causeOf,
  clockNamed,
  isLive,
  isMissed,
  markForReplanning,
  putClock,
  syncClocks,
} from './clocks.ts';
import type { Draft } from './draft.ts';
import { syncUpdateClock } from './recurring-clocks.ts';
import type { TicketState } from './state.ts';

const policiesOf = ({ terms, record }: TicketState): ClockPolicy[] =>
  termsOfLevel(terms, record.level).clocks;

/** SLA clocks count from the opening. Other clocks count from when they were attached. */
const startOf = (policy: ClockPolicy, { record }: TicketState, at: number): number =>
  policy.kind === 'sla' ? record.openedAt : at;

/** A clock that ran before keeps its history, including its earlier deadlines. */
const begin = (draft: Draft, policy: ClockPolicy, startedAt: number, at: number): void => {
  const { state } = draft;
  const old = clockNamed(state, policy.name);
  const fresh = beginClock(policy, state.record.level, startedAt, policyRefOf(state.terms));
  putClock(state, old ? restartClock(old, fresh) : fresh);
  markForReplanning(state, policy.name, old ? causeOf(draft, 'attached', at) : undefined);
};

/** A group's OLA applies only while the ticket is assigned to that group. */
const holdsFor = ({ startsOn }: ClockPolicy, group: string | undefined): boolean =>
  typeof startsOn !== 'object' || startsOn.group === group;

/**
 * Clocks that remain keep their start and pauses. Removed ones are cancelled, and new ones start. An SLA clock that was
 * breached by `keepsUntil` keeps its level and target.
 */
export const retargetClocks = (draft: Draft, cause: Cause, keepsUntil = cause.at): void => {
  const { state } = draft;
  const { level, group } = state.record;
  const policies = policiesOf(state).filter((p) => holdsFor(p, group));
  const stays = (clock: Clock): boolean =>
    clock.pinned ?? (!draft.beforePatch && isMissed(state, clock, keepsUntil));
  cancelClocks(state, (c) => c.goal !== 'update' && !stays(c) && !policies.some((p) => p.name === c.name));
  for (const policy of policies) {
    const old = clockNamed(state, policy.name);
    if (old && stays(old)) continue;
    // A target that was met or breached before the contract changed keeps its result.
    if (old?.stoppedAt !== undefined && cause.reason !== 'releveled') continue;
    if (old) {
      putClock(state, retargetClock(old, policy, level, policyRefOf(state.terms)));
      markForReplanning(state, policy.name, cause);
    } else if (startsWith(policy, group)) begin(draft, policy, startOf(policy, state, cause.at), cause.at);
  }
  syncUpdateClock(draft, state.record.milestones.lastPublicUpdateAt, cause);
  syncClocks(state, cause);
};

/** A clock that stopped before the contract changed, and now resumes, continues under the current terms. */
export const catchUp = (draft: Draft, cause: Cause): void => {
  const { state } = draft;
  const { level, group } = state.record;
  const { contract, version } = state.terms;
  for (const clock of state.record.clocks) {
    const { policy: under, goal } = clock;
    const isBehind = under.contract !== contract || under.version !== version;
    const goesOn = clock.stoppedAt === undefined && clock.state !== 'cancelled';
    if (!isBehind || goal === 'update' || !goesOn) continue;
    if (clock.pinned || (clock.kind === 'sla' && clock.breachFired && !draft.beforePatch)) continue;
    const policy = policiesOf(state).find((p) => p.name === clock.name && holdsFor(p, group));
    if (!policy) {
      putClock(state, { ...clock, state: 'cancelled' });
      continue;
    }
    putClock(state, retargetClock(clock, policy, level, policyRefOf(state.terms)));
    markForReplanning(state, policy.name, cause);
  }
};

/** The running OLAs of other groups, which a transfer to `group` would end. */
export const clocksEndedBy = (state: TicketState, group: string): string[] =>
  policiesOf(state)
    .filter((policy) => !holdsFor(policy, group))
    .flatMap(({ name }) => clockNamed(state, name) ?? [])
    .filter(isLive)
    .map(({ name }) => name);

/** Starts and ends group OLAs after a reassignment. */
export const regroupClocks = (draft: Draft, at: number): void => {
  const { state } = draft;
  const { group } = state.record;
  const ofGroup = policiesOf(state).filter((p) => typeof p.startsOn === 'object');
  cancelClocks(state, (c) => ofGroup.some((p) => p.name === c.name && !startsWith(p, group)));
  for (const policy of ofGroup) {
    const old = clockNamed(state, policy.name);
    if (startsWith(policy, group) && (!old || old.state === 'cancelled')) begin(draft, policy, at, at);
  }
};

/** Starts an attachable clock. Returns false if the level has none of that name. */
export const attachClock = (draft: Draft, name: string, since: number, at: number): boolean => {
  const policy = policiesOf(draft.state).find((p) => p.name === name && p.startsOn === 'attached');
  if (policy) begin(draft, policy, since, at);
  return policy !== undefined;
};
