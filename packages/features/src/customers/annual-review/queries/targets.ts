import { promisesOf } from '@perennial/domain/contracts/attainment/promises-of';
import { reportedPlace } from '@perennial/domain/desk/ticket/context/rules';
import { bookingSpan } from '@perennial/store/contracts/contract/effective';
import { ticketBatches } from '@perennial/store/contracts/quarterly-report/facts';
import type { StoreContext } from '@perennial/store/core/context';
import type { YearTickets } from './port.ts';
import type { ReviewedYear } from './year.ts';

export const yearTargets = async (context: StoreContext, of: ReviewedYear): Promise<YearTickets> => {
  const { tickets, targets }: YearTickets = { tickets: [], targets: [] };
  const span = bookingSpan(of.contract, of.period);
  for await (const batch of ticketBatches(context, of)) {
    for (const { no, title, level, openedAt, milestones, ...place } of batch)
      tickets.push({
        no,
        title,
        level,
        site: reportedPlace(place, 'site'),
        module: reportedPlace(place, 'module'),
        openedAt,
        endedAt: milestones.cancelledAt ?? milestones.closedAt,
      });
    for (const { record, clock, outcome, dueAt } of promisesOf(batch, span, of.until)) {
      const { level, kind, name, stoppedAt = null } = clock;
      if (kind === 'sla')
        targets.push({ ticket: record.no, level, kind, clock: name, dueAt, stoppedAt, outcome });
    }
  }
  return { tickets, targets };
};
