import { isWithin, type Period } from '../attainment/in-period.ts';
import type { Evidence } from '../obligation/rules.ts';
import type { WorkDone, WorkItem, WorkTicket } from './rules.ts';

/** Of tickets, and of other deliveries. */
const maxListed = 40;

const isSevere = ({ type, level }: WorkTicket): boolean =>
  level === 'P1' && (type === 'incident' || type === 'alert');

export const summarizeWork = (
  all: readonly WorkTicket[],
  deliveries: readonly Evidence[],
  period: Period,
): WorkDone => {
  const within = (at: number | undefined): at is number => at !== undefined && isWithin(at, period);
  const tickets = all
    .filter(({ openedAt, resolvedAt }) => within(openedAt) || within(resolvedAt))
    .sort((a, b) => a.level.localeCompare(b.level) || b.openedAt - a.openedAt || a.no.localeCompare(b.no));
  const received = tickets.filter(({ openedAt }) => within(openedAt));
  const handled = tickets.filter(({ isCancelled }) => !isCancelled);
  const ofDelivery = ({ title, at, about = at, basis }: Evidence): WorkItem => ({
    title,
    at: about,
    ...(basis === 'entered' && { origin: 'entered' }),
  });
  const ofTicket = (ticket: WorkTicket): WorkItem => ({
    ticket: ticket.no,
    ...(ticket.formerNo && { formerNo: ticket.formerNo }),
    ...(within(ticket.resolvedAt) ? { at: ticket.resolvedAt } : { at: ticket.openedAt, isOpen: true }),
    ...(ticket.isHistory && !within(ticket.resolvedAt) && { isClosedSince: true }),
    ...(ticket.isImported && { origin: 'imported' }),
    ...(isSevere(ticket) && { isSevere: true }),
  });
  const items = [
    ...deliveries.slice(-maxListed).reverse().map(ofDelivery),
    ...handled.slice(0, maxListed).map(ofTicket),
  ];
  return {
    received: received.length,
    resolved: tickets.filter(({ resolvedAt }) => within(resolvedAt)).length,
    imported: tickets.filter(({ isImported }) => isImported).length,
    severe: received.filter((one) => isSevere(one) && !one.isCancelled).length,
    others: deliveries.length,
    items,
    unlisted: handled.length + deliveries.length - items.length,
  };
};
