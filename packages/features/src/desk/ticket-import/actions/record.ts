/** The record of an imported ticket. */

import { offeredLevel } from '@perennial/domain/contracts/contract/rules';
import { nextInstant } from '@perennial/domain/contracts/sla/clock/rules';
import type { FieldSources } from '@perennial/domain/desk/ticket/context/rules';
import { openingFiles } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { nextCommands } from '@perennial/domain/desk/ticket/rules';
import type { ExchangeTicket } from '@perennial/domain/desk/ticket-import/schema';
import { ticketNo } from '@perennial/store/desk/ticket/number';
import type { Place } from './directory.ts';
import type { Service } from './service.ts';
import type { Times } from './timeline.ts';

const maxTitle = 200;

export type Checked = {
  ticket: ExchangeTicket;
  place: Place;
  times: Times;
  assignee: string | undefined;
  /** Absent for history. */
  service: Service | undefined;
};

const urgencyOf = { P1: 'critical', P2: 'high', P3: 'normal', P4: 'low' } as const;
const levelOf = { critical: 'P1', high: 'P2', normal: 'P3', low: 'P3' } as const;

/** A title that is too long, or has several lines, is repeated in full at the start of the description. */
const textsOf = ({ title, description }: ExchangeTicket): Pick<TicketRecord, 'title' | 'description'> => {
  const line = title.replaceAll(/\s*[\r\n]\s*/g, ' ');
  if (line.length <= maxTitle) return { title: line, description };
  return {
    title: `${line.slice(0, maxTitle - 1).replace(/[\ud800-\udbff]$/, '')}…`,
    description: `${title}\n\n${description}`.trim(),
  };
};

export const recordOf = (
  { ticket, place: { site, module, isModuleAssumed, isSiteUnknown }, times, assignee, service }: Checked,
  { tenant, number, now }: { tenant: string; number: number; now: number },
): TicketRecord => {
  const { source, id, aliases, type, channel, tags, rating, requester, impact = 'user' } = ticket;
  const urgency = ticket.urgency ?? urgencyOf[ticket.level ?? 'P3'];
  const given = ticket.level ?? service?.terms.matrix[impact][urgency] ?? levelOf[urgency];
  const level = service ? offeredLevel(service.terms, given) : given;
  const sources: FieldSources = isModuleAssumed ? { module: 'unknown' } : {};
  if (isSiteUnknown) sources.site = 'unknown';
  for (const field of ticket.unknown ?? []) sources[field] = 'unknown';
  const shared = {
    tenant,
    no: ticketNo(number),
    number,
    customer: site.customer,
    site: site.id,
    module: module.id,
    ...(Object.keys(sources).length > 0 && { sources }),
    type,
    level,
    channel,
    impact,
    urgency,
    ...textsOf(ticket),
    requester: { ...requester, name: requester.name ?? requester.email ?? '' },
    ...openingFiles(ticket.attachments),
    ...(tags.length > 0 ? { tags: [...new Set(tags)].sort() } : {}),
    ...(assignee === undefined ? {} : { assignee }),
    ...(ticket.requestType === undefined ? {} : { requestType: { name: ticket.requestType } }),
    ...(ticket.fields && { fields: ticket.fields }),
    imported: { source, id, ...(aliases.length > 0 ? { aliases } : {}), openedAt: times.openedAt, at: now },
    seq: 1,
    rev: 1,
  };
  if (service) {
    const { terms, context } = service;
    const clocks = service.clocksFor(level);
    const group = context.routing.default?.id;
    const due = clocks.flatMap((clock) => nextInstant(clock) ?? []);
    // Every later clock counts from `openedAt` too, so that is the time of the import.
    const open = {
      ...shared,
      state: 'new' as const,
      context,
      clocks,
      milestones: {},
      openedAt: now,
      updatedAt: now,
    };
    return {
      ...open,
      ...(group === undefined ? {} : { group }),
      ...(due.length > 0 ? { nextDeadline: Math.min(...due) } : {}),
      contract: { id: terms.contract, version: terms.version },
      ...(terms.ownTargets && { ownTargets: true }),
      ...(service.isUncovered && { uncovered: true }),
      next: nextCommands(open),
    };
  }
  const { openedAt, closedAt } = times;
  const cancelled = ticket.state === 'cancelled';
  return {
    ...shared,
    ...(rating === undefined ? {} : { rating }),
    state: cancelled ? 'cancelled' : 'closed',
    context: {
      siteName: site.name,
      timeZone: site.timeZone,
      modules: [],
      interfaces: [],
      openTickets: [],
      runningWork: [],
      routing: {},
      automatedChecks: [],
      rollbackSteps: [],
    },
    // History belongs to no contract and has no clocks, which keeps it out of every SLA report and credit.
    contract: { id: '', version: 0 },
    clocks: [],
    milestones: { ...(cancelled ? { cancelledAt: closedAt } : { closedAt }), archivedAt: now },
    next: [],
    openedAt,
    updatedAt: closedAt,
  };
};
