import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { isAgent } from '@perennial/domain/desk/ticket/access';
import { maxReportAgeDays } from '@perennial/domain/desk/ticket/rules';
import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';

/** The caller's clock may be ahead of the server's by this much. */
const skewMs = 60_000;

/** When a new ticket's clocks start. @throws DomainError for a time that the caller may not give */
export const clockStart = (scope: Scope, reportedAt: number | undefined, receivedAt: number): number => {
  if (reportedAt === undefined) return receivedAt;
  if (!isAgent(scope)) throw new DomainError('auth.forbidden', msg('ticket.reportedAtStaffOnly'));
  if (reportedAt > receivedAt + skewMs || reportedAt < receivedAt - maxReportAgeDays * dayMs)
    throw invalidField(
      '/reportedAt',
      'outOfRange',
      msg('ticket.reportedAtRange', { days: maxReportAgeDays }),
    );
  return Math.min(reportedAt, receivedAt);
};
