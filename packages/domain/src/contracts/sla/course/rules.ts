/** Derives a clock's stop time and pauses from the ticket's history. */

import type { TicketRecord } from '../../../desk/ticket/record/rules.ts';
import type { TicketEvent } from '../../../platform/audit/rules.ts';
import type { Clock, Pause } from '../rules.ts';

const earliest = (...instants: (number | undefined)[]): number | undefined => {
  const known = instants.filter((i) => i !== undefined);
  return known.length === 0 ? undefined : Math.min(...known);
};

/** The time at which a clock's goal was reached, or undefined if it has not been. */
export const stopOf = (
  clock: Clock,
  { milestones: m }: Pick<TicketRecord, 'milestones'>,
): number | undefined => {
  switch (clock.goal) {
    case 'acknowledge':
      return m.acknowledgedAt;
    case 'triage':
      // An answer ends the overrun of a missed triage. The workflow cancels a clock that is still in time.
      return earliest(m.triagedAt, m.answeredAt);
    case 'response':
      return m.respondedAt;
    case 'workaround':
      return earliest(m.workaroundAt, m.resolvedAt);
    case 'resolution':
      // P3 and P4 need both the solution and its change record. An answer has no change record.
      if (clock.level === 'P1' || clock.level === 'P2' || m.answeredAt !== undefined) return m.resolvedAt;
      return m.resolvedAt === undefined || m.recordedAt === undefined
        ? undefined
        : Math.max(m.resolvedAt, m.recordedAt);
    case 'next-response': {
      // The first public reply after the message stops the clock. Later ones do not move it.
      if (clock.stoppedAt !== undefined) return clock.stoppedAt;
      return earliest(
        ...[m.lastPublicUpdateAt, m.resolvedAt].filter((at) => at !== undefined && at >= clock.startedAt),
      );
    }
    case 'update':
      return m.resolvedAt;
    case 'manual':
      return clock.stoppedAt;
  }
};

/** An inherited clock keeps the duplicate's pauses. A hold from before the merge does not pause a running one. */
export const pausesSeenBy = ({ inherited, pauses }: Clock, all: Pause[]): Pause[] => {
  if (!inherited) return all;
  const { at, paused } = inherited;
  const since = all.filter(({ from, to = Infinity }) => from >= at || (paused && to > at));
  return [
    ...pauses.filter(({ from }) => from < at),
    ...since.map((p) => ({ ...p, from: Math.max(p.from, at) })),
  ];
};

export const pausesOf = (clock: Clock, all: Pause[], stoppedAt: number | undefined): Pause[] =>
  clock.kind === 'regulatory'
    ? []
    : pausesSeenBy(clock, all).filter(
        (p) =>
          (p.on === 'resolved' || clock.pausesOn.includes(p.on)) &&
          (p.to === undefined || p.to > clock.startedAt) &&
          (stoppedAt === undefined || p.from < stoppedAt),
      );

const isPausing = (on: unknown): on is Pause['on'] =>
  ['customer', 'vendor', 'window', 'approving', 'verifying'].some((one) => one === on);

export type PausingEvent = Pick<TicketEvent, 'kind' | 'at' | 'data' | 'reason' | 'actor' | 'changes'>;

/**
 * A clock stores only the pauses that apply to it. One that starts later, as after a priority change, may need the
 * others.
 */
export const pausesInTimeline = (events: readonly PausingEvent[]): Pause[] => {
  const pauses: Pause[] = [];
  for (const { kind, at, data, reason = '', actor, changes } of events) {
    const change = changes.find(({ path }) => path === '/state');
    if (!change) continue;
    for (const pause of pauses) pause.to ??= at;
    const on = kind === 'held' ? data.on : change.new;
    if (isPausing(on) && data.unagreed !== true)
      pauses.push({ from: at, on, reason: kind === 'held' ? reason : on, by: actor.id });
    if (kind === 'reopened' && typeof data.resolvedAt === 'number')
      pauses.push({ from: data.resolvedAt, to: at, on: 'resolved', reason, by: actor.id });
  }
  return pauses;
};
