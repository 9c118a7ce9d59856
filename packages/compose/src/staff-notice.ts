/** Ticket notifications for the vendor's staff: whose ticket it is, who wrote what, and how much time is left. */

import { minuteMs } from '@perennial/domain/contracts/calendar/dates';
import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Reader } from '@perennial/domain/platform/notice/subscribers';
import { oneLine, shorten } from '@perennial/domain/text/rules';
import { formatDuration } from '@perennial/messages/format/duration';
import { formatDeadline } from '@perennial/messages/format/time';
import { labelOrId } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import { staffMailMessages } from '@perennial/messages/platform/staff-mail';
import type { Locale } from '@perennial/messages/translate';
import { lines, paragraphs } from './lines.ts';
import { actorName, eventText, type NameOf, type NoticeText } from './notice.ts';

export type StaffView = {
  ticket: TicketRecord;
  customerName: string;
  nameOf: NameOf;
  locale: Locale;
  link: string;
  now: number;
  /** Given if an answer to the notification is public. */
  readers?: readonly Reader[] | undefined;
};

const maxDescription = 4_000;
const maxNames = 10;

/** The open SLA targets that are overdue, and the next one. */
export const timeLeft = ({ clocks, context }: TicketRecord, now: number, locale: Locale): string => {
  const s = staffMailMessages(locale);
  const open = clocks.filter(
    ({ kind, state, stoppedAt }) =>
      kind === 'sla' && stoppedAt === undefined && state !== 'met' && state !== 'cancelled',
  );
  const due = open
    .flatMap(({ name, dueAt }) => (dueAt === null ? [] : { name, dueAt }))
    .sort((a, b) => a.dueAt - b.dueAt);
  if (due.length === 0) return open.length > 0 ? s('paused') : '';
  const shown = due.slice(0, due.filter(({ dueAt }) => dueAt <= now).length + 1);
  return lines(
    ...shown.map(({ name, dueAt }) => {
      const ms = Math.abs(dueAt - now);
      return s(dueAt > now ? 'left' : 'overdue', {
        clock: labelOrId(locale, 'clock', name),
        time: formatDuration(ms < minuteMs ? ms : ms - (ms % minuteMs), locale),
        due: formatDeadline(dueAt, context.timeZone, locale),
      });
    }),
  );
};

/** Who reported the ticket, in their own words. */
export const reportText = ({ ticket, locale }: StaffView): string => {
  const s = staffMailMessages(locale);
  const { requester, description, attachments, unverified, context } = ticket;
  const change = sourceOf(ticket, 'site') === 'unknown' ? undefined : context.lastChange;
  const name = oneLine([requester.name, requester.phone, requester.email].filter(Boolean).join(' '));
  return paragraphs(
    lines(
      unverified && s('unverified'),
      s('reported', { name }),
      shorten(description.trim(), maxDescription),
    ),
    attachments.length > 0 && s('files', { count: attachments.length }),
    change &&
      s('lastChange', {
        // An entry of the register has only an id, which means nothing to a reader.
        what: oneLine(/^[A-Z]+-\d+$/.test(change.no) ? `${change.no} ${change.what}` : change.what, 200),
        at: formatDeadline(change.at, context.timeZone, locale),
      }),
  );
};

const readersLine = (readers: readonly Reader[], locale: Locale): string => {
  const s = staffMailMessages(locale);
  if (readers.length === 0) return s('noReaders');
  const names = readers.slice(0, maxNames).map(({ name }) => oneLine(name));
  return s('readers', {
    names: names.join(mailMessages(locale)('format.listComma')),
    more: readers.length - names.length,
  });
};

/** Chat channels cut a long text, but keep a link at its end. The facts therefore come before `report`. */
export const staffText = (view: StaffView, news: string, report?: string): string => {
  const { ticket, customerName, nameOf, locale, link, now, readers } = view;
  const s = staffMailMessages(locale);
  const facts = lines(
    s('customer', { name: oneLine(customerName) }),
    s('site', { name: ticket.context.siteName, source: sourceOf(ticket, 'site') }),
    s('module', {
      name: nameOf('modules', ticket.module) ?? ticket.module,
      source: sourceOf(ticket, 'module'),
    }),
    timeLeft(ticket, now, locale),
  );
  return `${paragraphs(news, facts, report, lines(readers && readersLine(readers, locale), link))}\n`;
};

/** With these events, the reader may see the ticket for the first time. */
const introducing: readonly TicketEvent['kind'][] = ['opened', 'assigned', 'escalated'];

/** A `robot` posts to a group whose members may have no account, so it gets no description. */
export const staffNoticeText = (
  events: readonly TicketEvent[],
  view: StaffView,
  reader: 'staff' | 'mentioned' | 'robot',
): NoticeText => {
  const { ticket, customerName, locale, nameOf } = view;
  const s = staffMailMessages(locale);
  const level = String(events.findLast(({ data }) => data.level)?.data.level ?? ticket.level);
  const what = lines(
    ...events.map((event) =>
      event.kind === 'opened' ? s('opened', { level }) : eventText(event, ticket, locale, nameOf, true),
    ),
  );
  const [first] = events;
  const actor = first ? actorName(first, locale, nameOf) : '';
  const isByPerson = first?.actor.kind === 'person' || first?.actor.kind === 'customer';
  const news = lines(
    reader === 'mentioned' && mailMessages(locale)('ticket.mentioned', { actor }),
    what,
    isByPerson && first.kind !== 'opened' && !what.includes(actor) && s('by', { name: actor }),
  );
  const isIntroduction = reader !== 'robot' && events.some(({ kind }) => introducing.includes(kind));
  const report = isIntroduction ? reportText(view) : undefined;
  return {
    subject: oneLine(s('subject', { level, no: ticket.no, title: ticket.title, customer: customerName })),
    text: staffText(view, news, report),
  };
};
