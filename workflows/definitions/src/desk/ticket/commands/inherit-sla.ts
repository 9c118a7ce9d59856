/** Gives a ticket a stricter level with clocks that started at another time: a duplicate's, or a confirmed outage's. */

import { termsOfLevel } from '@perennial/domain/contracts/contract/rules';
import { beginClock, type Cause, resumed } from '@perennial/domain/contracts/sla/clock/rules';
import { stopOf } from '@perennial/domain/contracts/sla/course/rules';
import { policyRefOf, startsWith } from '@perennial/domain/contracts/sla/policy/start/rules';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import type { StricterSla } from '@perennial/domain/desk/ticket/commands/rules';
import { isStricter } from '@perennial/domain/desk/ticket/rules';
import { clockNamed, isLive, isMissed, markForReplanning, putClock } from '../clocks.ts';
import type { Draft } from '../draft.ts';
import { relevel } from './relevel.ts';

const inherit = (draft: Draft, clock: Clock, cause: Cause): void => {
  const { state } = draft;
  const { at } = cause;
  const own = clockNamed(state, clock.name);
  const isDecided = own && own.state !== 'cancelled' && (!isLive(own) || isMissed(state, own, at));
  if (isDecided || stopOf(clock, state.record) !== undefined) return;
  putClock(state, {
    ...resumed(clock, at),
    state: 'running',
    pinned: true,
    inherited: { at, paused: clock.pauses.some(({ to }) => to === undefined) },
    // Planning records the move from the target's own due time.
    dueAt: own?.dueAt ?? null,
    revision: own?.revision ?? 1,
    revisions: own?.revisions ?? [],
  });
  markForReplanning(state, clock.name, cause);
};

/** Counting the stricter targets from this ticket's opening would create breaches that neither ticket had. */
const pinClocks = ({ state }: Draft, { level, openedAt }: StricterSla): void => {
  const { terms, record } = state;
  for (const policy of termsOfLevel(terms, level).clocks)
    if (policy.kind === 'sla' && startsWith(policy, record.group) && !clockNamed(state, policy.name))
      putClock(state, { ...beginClock(policy, level, openedAt, policyRefOf(terms)), state: 'cancelled' });
  for (const clock of record.clocks) if (clock.kind === 'sla') clock.pinned = true;
};

export const inheritSla = (draft: Draft, sla: StricterSla, reason: string, cause: Cause): void => {
  // The level now has another reason than the requester's answer.
  delete draft.state.record.beforeAnswer;
  for (const clock of sla.clocks) inherit(draft, clock, cause);
  if (!isStricter(sla.level, draft.state.record.level)) return;
  pinClocks(draft, sla);
  relevel(draft, sla.level, reason, cause.at);
};
