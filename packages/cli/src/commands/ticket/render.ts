import { named, t } from '@perennial/cli-kit/language';
import {
  formatDuration,
  formatTime,
  formatValue,
  joined,
  labelled,
  paragraphs,
} from '@perennial/cli-kit/output/format';
import { facts, wideTable } from '@perennial/cli-kit/output/table';
import type { Clock, Ticket, TimelineEvent } from '@perennial/client/client';
import type { FieldSources } from '@perennial/domain/desk/ticket/context/rules';
import { oneLine } from '@perennial/domain/text/rules';

/** A guess ends with a question mark, and a default is only one. */
const marked = (
  ticket: { site: string; module: string; sources?: FieldSources },
  field: 'site' | 'module',
): string =>
  ({ stated: ticket[field], inferred: `${ticket[field]}?`, unknown: '?' })[
    ticket.sources?.[field] ?? 'stated'
  ];

/** Negative once the clock is breached. */
const timeLeft = ({ overrunMs, remainingMs }: Clock): string =>
  formatDuration(overrunMs === undefined ? remainingMs : -overrunMs);

export const dueTime = ({ dueAt, provisional }: Clock): string =>
  provisional ? t('ticket.provisionalDue', { time: formatTime(dueAt) }) : formatTime(dueAt);

export const clocksTable = (clocks: Clock[]): string =>
  wideTable(
    clocks.map((clock) => ({
      clock: named('clock', clock.name),
      kind: named('clockKind', clock.kind),
      state: named('clockState', clock.state),
      started: formatTime(clock.startedAt),
      due: dueTime(clock),
      target: formatDuration(clock.targetMs),
      elapsed: formatDuration(clock.elapsedMs),
      remaining: timeLeft(clock),
      revision: clock.revision,
    })),
  );

/** A breached clock, else the active one with the least time left. */
const mostUrgent = (clocks: Clock[]): Clock | undefined =>
  clocks.find(({ state }) => state === 'breached') ??
  clocks
    .filter(({ state }) => state === 'running' || state === 'paused')
    .sort((a, b) => a.remainingMs - b.remainingMs)[0];

const stateText = ({ state, mergedInto }: Ticket): string =>
  mergedInto ? t('ticket.merged') : named('ticketState', state);

export const ticketsTable = (tickets: Ticket[]): string =>
  wideTable(
    tickets.map((ticket) => {
      const { no, level, clocks, assignee, group, title } = ticket;
      const clock = mostUrgent(clocks);
      return {
        no,
        level,
        state: stateText(ticket),
        sla: clock && `${named('clock', clock.name)} ${named('clockState', clock.state)}`,
        remaining: clock && timeLeft(clock),
        site: marked(ticket, 'site'),
        module: marked(ticket, 'module'),
        assignee: assignee ?? group,
        title,
      };
    }),
  );

export const ticketSheet = (ticket: Ticket): string =>
  paragraphs(
    joined('  ', ticket.no, ticket.level, stateText(ticket), oneLine(ticket.title)),
    facts({
      customer: ticket.customer,
      site: marked(ticket, 'site'),
      module: marked(ticket, 'module'),
      assignee: ticket.assignee,
      group: ticket.group,
      tags: ticket.tags?.join(', '),
      watchers: ticket.watchers?.join(', '),
      cc: ticket.cc?.join(', '),
      linked: ticket.linked?.join(', '),
      majorIncident: ticket.majorIncident,
      mergedInto: ticket.mergedInto,
      mergedFrom: ticket.mergedFrom?.join(', '),
      opened: formatTime(ticket.imported?.openedAt ?? ticket.openedAt),
      entered: ticket.enteredAt && formatTime(ticket.enteredAt),
      description: ticket.description,
      requestType: ticket.requestType?.name,
      customFields: Object.entries(ticket.fields ?? {})
        .map(([key, text]) => labelled(ticket.fieldLabels?.[key] ?? key, text))
        .join('; '),
      preliminaryPlan: ticket.plan?.plan,
      onHold:
        ticket.hold &&
        labelled(
          named('holdTarget', ticket.hold.on),
          joined(' · ', ticket.hold.reason, ticket.hold.unagreed && t('ticket.holdUnagreed')),
        ),
      turn: ticket.turn && ticket.turn !== 'nobody' ? named('turn', ticket.turn) : undefined,
      unreadMessage: formatTime(ticket.unreadSince),
      accepted: formatTime(ticket.milestones.acceptedAt),
      nextSteps: ticket.next.join(' '),
      workflow: ticket.links.temporalSummary ?? ticket.links.temporal,
    }),
    ticket.ownTargets && t('ticket.ownTargets'),
    clocksTable(ticket.clocks),
  );

export const timelineTable = (events: TimelineEvent[]): string =>
  wideTable(
    events.map(({ at, kind, actor, reason, data }) => ({
      time: formatTime(at),
      event: named('ticketEvent', kind),
      actor: actor.name ?? actor.id,
      details: (
        reason ||
        formatValue(data.text) ||
        (Object.keys(data).length > 0 ? formatValue(data) : '')
      ).slice(0, 200),
    })),
  );
