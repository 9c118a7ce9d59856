/** Satisfaction: the scores from 1 to 5 that customers themselves give to a solution, or overall in a survey. */
import type { TicketEvent } from '../audit/rules.ts';
import type { Score } from '../quarterly-report/rules.ts';
import { isByCustomer } from './text-readers.ts';

export type Rating = Score & { customer: string; contract: string };

export const isSatisfied = (score: number): boolean => score >= 4;

/** Whether staff entered the ticket's last acceptance. */
export const isAcceptedByStaff = (events: readonly TicketEvent[]): boolean => {
  const last = events.toSorted((a, b) => a.seq - b.seq).findLast(({ kind }) => kind === 'accepted');
  return last !== undefined && !isByCustomer(last);
};
