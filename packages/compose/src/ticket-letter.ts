/** What a customer is sent about a ticket: a person's words first, then their name, then one link. */

import type { Citation } from '@perennial/domain/desk/chat/rules';
import { isAnswer } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { eventForCustomer } from '@perennial/domain/desk/ticket/text-readers';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { shorten } from '@perennial/domain/text/rules';
import { formatDeadline } from '@perennial/messages/format/time';
import { labelOrId } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { lines, paragraphs } from './lines.ts';
import { eventDetails, eventText, type NameOf, type NoticeText } from './notice.ts';
import { linkOffer, placeName } from './ticket-context.ts';

/** The article's link needs a sign-in, so the mail has its start. */
const maxArticle = 600;

type LetterView = {
  ticket: TicketRecord;
  locale: Locale;
  nameOf: NameOf;
  link: string;
  outageLink?: string | undefined;
  article?: (Citation & { link: string }) | undefined;
};

/** The same for the whole ticket, so that mail programs keep the thread together. */
export const ticketSubject = ({ no, title }: TicketRecord): string => `[${no}] ${title.replace(/\s+/g, ' ')}`;

const hasMessage = ({ kind }: TicketEvent): boolean =>
  ['update-posted', 'responded', 'workaround-applied', 'fix-proposed', 'resolved'].includes(kind);

const awaitsCustomer = ({ kind, data }: TicketEvent): boolean => kind === 'held' && data.on === 'customer';

/** One text can be the plan, the fix and the solution of an action. */
const isRepeated = ({ data }: TicketEvent, later: readonly TicketEvent[]): boolean =>
  later.some(({ data: { summary } }) => summary !== undefined && summary === (data.plan ?? data.summary));

const messageText = (event: TicketEvent, { ticket, locale, nameOf }: LetterView): string => {
  const t = mailMessages(locale);
  return paragraphs(
    eventDetails(event, ticket, locale, nameOf),
    event.kind === 'workaround-applied' && t('ticket.workaround-applied'),
    event.kind === 'fix-proposed' && t('letter.fixProposed'),
    event.kind === 'resolved' && !isAnswer(event) && t('ticket.resolved'),
  );
};

const newsText = (event: TicketEvent, { ticket, locale, nameOf }: LetterView): string => {
  const t = mailMessages(locale);
  const { kind, data } = event;
  if (awaitsCustomer(event)) return t('letter.waiting');
  if (kind === 'clock-breached' && typeof data.dueAt === 'number')
    return t(ticket.ownTargets ? 'letter.lateForTarget' : 'letter.late', {
      clock: labelOrId(locale, 'clock', String(data.clock)),
      due: formatDeadline(data.dueAt, ticket.context.timeZone, locale),
    });
  if (kind !== 'opened') return eventText(event, ticket, locale, nameOf);
  const site = placeName(ticket, 'site', ticket.context.siteName, locale);
  const module = placeName(ticket, 'module', nameOf('modules', ticket.module) ?? ticket.module, locale);
  return paragraphs(eventText(event, ticket, locale, nameOf), `${site} · ${module}`);
};

export const ticketLetter = (action: readonly TicketEvent[], view: LetterView): NoticeText => {
  const { ticket, locale, nameOf, link, outageLink, article } = view;
  const t = mailMessages(locale);
  const events = action.map(eventForCustomer);
  const messages = events.filter((event, i) => hasMessage(event) && !isRepeated(event, events.slice(i + 1)));
  const isImplied = ({ kind }: TicketEvent): boolean =>
    messages.length > 0 && (kind === 'acknowledged' || kind === 'retyped');
  const news = events.filter((event) => !hasMessage(event) && !isImplied(event));
  const author = messages.find(({ actor }) => actor.kind === 'person')?.actor;
  const asksToConfirm = ticket.state === 'resolved' && events.some(({ kind }) => kind === 'resolved');
  const text = paragraphs(
    ...messages.map((event) => messageText(event, view)),
    ...news.map((event) => newsText(event, view)),
    article && lines(t('letter.article', article), shorten(article.excerpt ?? '', maxArticle), article.link),
    author && (nameOf('people', author.id) ?? author.name),
    lines(t(asksToConfirm ? 'letter.confirm' : 'letter.follow'), link),
    outageLink && linkOffer(ticket, outageLink, locale),
  );
  return { subject: ticketSubject(ticket), text: `${text}\n` };
};
