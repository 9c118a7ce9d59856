/** Stops and pauses a ticket's clocks according to its record. */
import { type Cause, wasBreachedBy } from '@perennial/domain/contracts/sla/clock/rules';
import { pausesOf, stopOf } from '@perennial/domain/contracts/sla/course/rules';
import type { Clock, ClockRevisionReason } from '@perennial/domain/contracts/sla/rules';
import { isEnded, type TicketStateName } from '@perennial/domain/desk/ticket/rules';
import type { Draft } from './draft.ts';
import type { TicketState } from './state.ts';

/** A merge or cancellation stops a breached clock, so that credits count its overrun. It never withdraws the breach. */
const stopAtEnd = ({ breachedAt, kind }: Clock, { record, stoppedAt }: TicketState): number | undefined => {
  const at = record.merged?.at ?? (kind === 'sla' ? stoppedAt : undefined);
  return at === undefined || breachedAt === undefined ? undefined : Math.max(at, breachedAt + 1);
};

export const markForReplanning = (state: TicketState, name: string, cause?: Cause): void => {
  const listed = state.toPlan.find((p) => p.name === name);
  if (!listed) state.toPlan.push(cause ? { name, cause } : { name });
  else if (cause && !listed.cause) listed.cause = cause;
};

export const putClock = (state: TicketState, clock: Clock): void => {
  const at = state.record.clocks.findIndex((c) => c.name === clock.name);
  if (at < 0) state.record.clocks.push(clock);
  else state.record.clocks[at] = clock;
};

export const clockNamed = ({ record }: TicketState, name: string): Clock | undefined =>
  record.clocks.find((c) => c.name === name);

export const isLive = (clock: Clock): boolean =>
  clock.stoppedAt === undefined && clock.state !== 'cancelled' && clock.state !== 'met';

/** The due time of a running clock that awaits replanning is outdated, and so proves no breach. */
export const isMissed = ({ toPlan }: TicketState, clock: Clock, at: number): boolean =>
  wasBreachedBy(clock, at) &&
  (clock.breachFired || clock.stoppedAt !== undefined || !toPlan.some(({ name }) => name === clock.name));

/** A question that is answered in time needs no triage. Its clock counts neither as met nor as breached. */
const isSkippedTriage = (clock: Clock, { record: { milestones } }: TicketState): boolean =>
  clock.goal === 'triage' &&
  milestones.triagedAt === undefined &&
  milestones.answeredAt !== undefined &&
  clock.stoppedAt === undefined &&
  !clock.breachFired &&
  milestones.answeredAt <= (clock.dueAt ?? Infinity);

/** Applies stops and pauses to the clocks, and marks the changed ones for replanning. */
export const syncClocks = (state: TicketState, cause?: Cause): void => {
  cancelClocks(state, (clock) => isSkippedTriage(clock, state));
  for (const clock of state.record.clocks) {
    if (clock.state === 'cancelled') continue;
    const stoppedAt = stopOf(clock, state.record) ?? stopAtEnd(clock, state);
    const pauses = pausesOf(clock, state.pauses, stoppedAt);
    if (stoppedAt === clock.stoppedAt && JSON.stringify(pauses) === JSON.stringify(clock.pauses)) continue;
    const { stoppedAt: _, ...rest } = clock;
    putClock(state, { ...rest, pauses, ...(stoppedAt === undefined ? {} : { stoppedAt }) });
    markForReplanning(state, clock.name, cause);
  }
};

export const causeOf = (draft: Draft, reason: ClockRevisionReason, at: number): Cause => ({
  reason,
  actor: draft.actor.id,
  at,
});

/** Regulatory clocks that are still running. They prevent the ticket from closing. */
export const openDuties = ({ record }: TicketState): string[] =>
  record.clocks.filter((c) => c.kind === 'regulatory' && isLive(c)).map((c) => c.name);

/** Ends the clocks of a ticket that has ended. Earlier breaches remain. */
export const endClocks = (state: TicketState, before: TicketStateName): void => {
  const { state: now } = state.record;
  if (now !== before && isEnded(now)) cancelClocks(state, isLive);
};

export const cancelClocks = (state: TicketState, which: (clock: Clock) => boolean = () => true): void => {
  for (const clock of state.record.clocks)
    if ((clock.state === 'running' || clock.state === 'paused') && which(clock))
      putClock(state, { ...clock, state: 'cancelled' });
};

const copyingMs = 60_000;

/** A refiled ticket is overdue until its earlier steps are copied, and must not announce a breach that they withdraw. */
export const copyingUntil = ({ record: { refiledFrom, enteredAt } }: TicketState): number =>
  refiledFrom && enteredAt ? enteredAt + copyingMs : 0;
