/** Satisfaction: the scores from 1 to 5 that customers themselves give to a solution, or overall in a survey. */

import type { Score } from '../../contracts/quarterly-report/rules.ts';
import type { TicketEvent } from '../../platform/audit/rules.ts';
import type { TicketRecord } from './record/rules.ts';
import { isByCustomer } from './text-readers.ts';

export type Rating = Score & { customer: string; contract: string };

export const isSatisfied = (score: number): boolean => score >= 4;

/** Whether staff entered the ticket's last acceptance. */
export const isAcceptedByStaff = (events: readonly TicketEvent[]): boolean => {
  const last = events.toSorted((a, b) => a.seq - b.seq).findLast(({ kind }) => kind === 'accepted');
  return last !== undefined && !isByCustomer(last);
};

/** After the acceptance or the closing, the customer can still rate until the ticket is archived. */
export const takesRating = ({ state, milestones }: Pick<TicketRecord, 'state' | 'milestones'>): boolean =>
  milestones.archivedAt === undefined &&
  (state === 'closed' || (state === 'resolved' && milestones.acceptedAt !== undefined));
