/** A mutable copy of a state. Reducers change the copy and leave the original as it is. */

import type { Blocker, FlowEvent } from '@perennial/domain/platform/flow/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { type Coded, withoutCode } from '@perennial/messages/plain';

export type FlowState<K extends string> = {
  record: { seq: number; updatedAt: number };
  /** Events the store has not confirmed yet, ascending by seq. */
  events: FlowEvent<K>[];
};

export type Draft<C extends FlowState<K>, K extends string> = {
  state: C;
  now: number;
  /** Defaults to the time `now` and the system as actor. */
  emit: (event: Pick<FlowEvent<K>, 'kind'> & Partial<Omit<FlowEvent<K>, 'seq'>>) => void;
};

export const system = { id: systemActor.id, kind: systemActor.kind } as const;

export const draftOf = <C extends FlowState<K>, K extends string>(before: C, now: number): Draft<C, K> => {
  const state: C = JSON.parse(JSON.stringify(before));
  return {
    state,
    now,
    emit: (event) => {
      state.record.seq += 1;
      state.record.updatedAt = now;
      state.events.push({ at: now, actor: system, data: {}, ...event, seq: state.record.seq });
    },
  };
};

/** Reasons are stored in the record, so they are truncated. The log has the full text. */
export const maxReasonLength = 300;

/** A truncated reason loses its code, because the parameters would hold what was cut. */
export const shortReason = <Owner extends Coded<'reason'>>(owner: Owner, max = maxReasonLength): Owner =>
  owner.reason.length <= max
    ? owner
    : { ...withoutCode('reason', owner), reason: owner.reason.slice(0, max) };

/** Adds a blocker unless it exists. Returns whether it was added. */
export const addBlocker = <B extends Blocker>(
  blockers: B[],
  blocker: B,
  same: (b: B) => boolean = () => true,
  maxLength = maxReasonLength,
): boolean => {
  if (blockers.some((b) => b.step === blocker.step && b.finding === blocker.finding && same(b))) return false;
  blockers.push(shortReason(blocker, maxLength));
  return true;
};
