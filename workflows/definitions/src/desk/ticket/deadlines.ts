/** A ticket's deadlines, and what happens when one is reached. */

import { fire, nextInstant, stepsDue, warningsDue } from '@perennial/domain/contracts/sla/clock/rules';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { queueEscalation } from './calls.ts';
import { copyingUntil } from './clocks.ts';
import { closeUnlessOwed } from './close-unless-owed.ts';
import { endHold } from './commands/resume.ts';
import type { Draft } from './draft.ts';
import { clockDue } from './settle-clocks.ts';
import type { TicketState } from './state.ts';

export type Deadline = { at: number; label: string };

export const earlier = (a: Deadline | undefined, b: Deadline | undefined): Deadline | undefined =>
  a && b ? (b.at < a.at ? b : a) : (a ?? b);

const autoCloseDeadline = ({ record, terms, recordAskedFor }: TicketState): Deadline[] => {
  const { resolvedAt } = record.milestones;
  if (record.state !== 'resolved' || resolvedAt === undefined || recordAskedFor === resolvedAt) return [];
  if (record.unreadSince !== undefined || record.undelivered) return [];
  return [
    {
      at: resolvedAt + terms.autoCloseAfterMs + (record.autoCloseSuspendedMs ?? 0),
      label: 'closes by itself',
    },
  ];
};

const archiveDeadline = ({ record, terms }: TicketState): Deadline[] => {
  const { closedAt, cancelledAt, archivedAt } = record.milestones;
  const endedAt = record.state === 'closed' ? closedAt : cancelledAt;
  if (endedAt === undefined || archivedAt !== undefined) return [];
  return [{ at: endedAt + terms.reopenWithinMs, label: 'reopen period ends' }];
};

const holdDeadline = ({ record: { state, hold } }: TicketState): Deadline[] =>
  state === 'waiting' && hold?.until !== undefined
    ? [{ at: hold.until, label: 'maintenance window ends' }]
    : [];

const labelOf = (clock: Clock, at: number): string =>
  at === clock.dueAt && !clock.breachFired
    ? 'due'
    : clock.warnings.some((w) => !w.fired && w.at === at)
      ? 'warning'
      : 'escalation';

/** A ticket that has ended does not escalate. */
const clockDeadlines = (state: TicketState): Deadline[] =>
  isEnded(state.record.state)
    ? []
    : state.record.clocks.flatMap((clock) => {
        const at = nextInstant(clock);
        return at === undefined
          ? []
          : [{ at: Math.max(at, copyingUntil(state)), label: `${clock.name} ${labelOf(clock, at)}` }];
      });

/** The next deadline; the label names the timer in Temporal UI. */
export const nextDeadline = (state: TicketState): Deadline | undefined =>
  [
    ...clockDeadlines(state),
    ...holdDeadline(state),
    ...autoCloseDeadline(state),
    ...archiveDeadline(state),
  ].sort((a, b) => a.at - b.at)[0];

const isDue = (clock: Clock, now: number): boolean =>
  clock.dueAt !== null &&
  clock.dueAt <= now &&
  !clock.breachFired &&
  clock.stoppedAt === undefined &&
  (clock.state === 'running' || clock.state === 'paused');

/** An activity finds the recipient, because on-call rotas and quiet hours change over time. */
const queueEscalations = ({ state, now }: Draft, clock: Clock): void => {
  for (const { index, at } of stepsDue(clock, now)) {
    const step = clock.steps[index];
    if (step) fire(clock, step, at);
    queueEscalation(state, { clock: clock.name, index, at });
  }
};

const fireClocks = (draft: Draft): void => {
  for (const clock of draft.state.record.clocks) {
    for (const { pct, at } of warningsDue(clock, draft.now)) {
      const warning = clock.warnings.find((w) => w.pct === pct);
      if (warning) fire(clock, warning, at);
      draft.emit({
        kind: 'clock-warning',
        at,
        data: { clock: clock.name, kind: clock.kind, level: clock.level, pct, dueAt: clock.dueAt },
      });
    }
    if (isDue(clock, draft.now)) clockDue(draft, clock);
  }
  for (const clock of draft.state.record.clocks) queueEscalations(draft, clock);
};

/** Records the breaches that are due, without warnings and escalation steps. */
export const fireBreaches = (draft: Draft): void => {
  for (const clock of draft.state.record.clocks) if (isDue(clock, draft.now)) clockDue(draft, clock);
};

const archive = (draft: Draft, at: number): void => {
  draft.state.record.milestones.archivedAt = at;
  draft.emit({ kind: 'archived', at });
};

/** Fires everything that is due at `now` once, each stamped with its own due time. */
export const fireDeadlines = (draft: Draft): void => {
  for (const { at } of holdDeadline(draft.state))
    if (at <= draft.now) endHold(draft, Math.max(at, draft.state.lastCommandAt));
  if (!isEnded(draft.state.record.state)) fireClocks(draft);
  for (const { at } of autoCloseDeadline(draft.state))
    if (at <= draft.now) closeUnlessOwed(draft, at, 'silence');
  for (const { at } of archiveDeadline(draft.state)) if (at <= draft.now) archive(draft, at);
};
