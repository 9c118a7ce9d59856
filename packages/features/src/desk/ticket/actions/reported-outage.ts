import { judgeOutage } from '@perennial/domain/desk/inbound/urgency/judge';
import { impactIn } from '@perennial/domain/desk/ticket/context/read-impact';
import type { TicketOrigin } from '@perennial/domain/desk/ticket/record/rules';
import type { OpenTicket } from '@perennial/domain/desk/ticket/schema';
import { mailMessages } from '@perennial/messages/mail';

/** Where nobody has said who is affected or how urgent it is, words that report an outage decide, as those of a mail do. */
export const withReportedOutage = <Request extends OpenTicket & TicketOrigin>(
  request: Request,
  at: number,
): Request => {
  const { title, description, type, urgency, level, unknown = [], refiledFrom, reportedAt } = request;
  const text = `${title}\n${description}`;
  const isOpen =
    type === 'incident' && urgency === 'normal' && unknown.includes('impact') && !level && !refiledFrom;
  if (!isOpen || judgeOutage(text) !== 'outage') return request;
  const levelReason = mailMessages(/\p{sc=Han}/u.test(text) ? 'zh-CN' : 'en')('inbound.outage');
  return {
    ...request,
    urgency: 'critical',
    unknown: unknown.filter((field) => field !== 'impact'),
    sources: { ...request.sources, impact: 'inferred' },
    guesses: { outage: 'unchecked' },
    ...(impactIn(text) === 'module'
      ? { impact: 'module' }
      : { impact: 'site', level: 'P1', levelReason, outageAt: reportedAt ?? at }),
  };
};
