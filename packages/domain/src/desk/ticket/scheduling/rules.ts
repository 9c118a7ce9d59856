import type { Clock } from '../../../contracts/sla/rules.ts';
import type { Level } from '../rules.ts';

/** Temporal's priority key for a ticket's tasks; 1 is served first. */
export const taskPriority: Record<Level, number> = { P1: 1, P2: 2, P3: 3, P4: 4 };

/** The longest that a ticket below P1 waits for its turn when many share a deadline. */
export const maxSpreadMs = 10 * 60_000;

export type TicketDeadline = { tenant: string; no: string; level: Level; at: number };

/** The earliest due time of the running clocks. */
export const nearestDueAt = (clocks: readonly Clock[]): number | undefined => {
  const due = clocks.flatMap(({ state, dueAt }) => (state === 'running' && dueAt !== null ? [dueAt] : []));
  return due.length > 0 ? Math.min(...due) : undefined;
};
