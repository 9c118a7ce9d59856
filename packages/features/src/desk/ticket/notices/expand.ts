/** Turns a queued event into deliveries: one for each webhook, and one for each reader of its action. */

import { idHash } from '@perennial/channels/email/trace';
import { eventText, type NameOf } from '@perennial/compose/notice';
import { staffNoticeText } from '@perennial/compose/staff-notice';
import { ticketLetter, ticketSubject } from '@perennial/compose/ticket-letter';
import type { Citation } from '@perennial/domain/desk/chat/rules';
import { placeFields, sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import { attachmentsOf, isAnswer } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { eventForCustomer } from '@perennial/domain/desk/ticket/text-readers';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { invitesPublicReply } from '@perennial/domain/platform/notice/public-reply';
import { customerAudiences } from '@perennial/domain/platform/notice/rules';
import { type ContactRows, replyReaders } from '@perennial/domain/platform/notice/subscribers';
import type { Locale } from '@perennial/messages/translate';
import type { Logger } from '@perennial/service-kit/logger';
import type { MasterKey } from '@perennial/store/platform/master-key/ring';
import type { Notice } from '@perennial/store/platform/notice/port';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { ticketLinkOf } from '../link/url.ts';
import { articleForReceipt, outageLinkOf } from './acknowledgement.ts';
import { cardOf } from './chat.ts';
import { namesOf } from './names-of.ts';
import {
  type NoticeReader,
  type NoticeStore,
  noticePolicyOf,
  noticeScope,
  readersOfAction,
} from './readers.ts';
import { webhooksOf } from './recipients.ts';
import { subscriptionOffer } from './subscription-offer.ts';
import { audiencesOf, type NoticePolicy } from './table.ts';

export type ExpandDeps = {
  store: NoticeStore;
  now: () => number;
  /** Where programs read a ticket, and where people do. */
  intakeUrl: string;
  consoleUrl: string;
  /** Signs the links that need no account. */
  master?: MasterKey;
};

type Context = {
  deps: ExpandDeps;
  ticket: TicketRecord;
  contacts: ContactRows | undefined;
  customerName: string;
  nameIn: (locale: Locale) => NameOf;
  page: string;
  /** For the receipt. */
  article: Citation | undefined;
};

/** Null where the field holds only a default. */
const placesOf = (record: TicketRecord) =>
  Object.fromEntries(
    placeFields.map((field) => [field, sourceOf(record, field) === 'unknown' ? null : record[field]]),
  );

/** The event and the ticket's main fields. The receiver fetches the rest. */
const webhookPayload = ({ event, record, workflowId }: Notice, intakeUrl: string): Delivery['payload'] => ({
  subject: ticketSubject(record),
  text: eventText(eventForCustomer(event), record, 'en', () => undefined),
  json: {
    type: `ticket.${event.kind}`,
    timestamp: new Date(event.at).toISOString(),
    data: {
      workflowId,
      seq: event.seq,
      no: record.no,
      customer: record.customer,
      ...placesOf(record),
      state: record.state,
      level: record.level,
      title: record.title,
      assignee: record.assignee ?? null,
      event: { ...event.data, ...(event.kind === 'opened' && placesOf(record)) },
      link: `${intakeUrl}/v1/tickets/${record.no}`,
    },
  },
});

const customerText = (
  { deps, ticket, contacts, nameIn, page, article }: Context,
  { event, events, audience, recipient, route }: NoticeReader,
): Delivery['payload'] => {
  const { master } = deps;
  const isMail = route.channel === 'email';
  // A chat may belong to somebody other than the owner of the address.
  const hasOwnLink = master && isMail && customerAudiences.has(audience);
  const { subject, text } = ticketLetter(events, {
    ticket,
    locale: recipient.locale,
    nameOf: nameIn(recipient.locale),
    link: hasOwnLink ? ticketLinkOf({ ...deps, master }, ticket, route.address) : page,
    outageLink: audience === 'requester' ? outageLinkOf(deps, { event, record: ticket }) : undefined,
    article:
      article && audience === 'requester'
        ? { ...article, link: `${deps.consoleUrl}/knowledge/${article.no}` }
        : undefined,
  });
  const offersChoice = isMail && (audience === 'customerContact' || event.kind === 'opened');
  return { subject, text: offersChoice ? text + subscriptionOffer(deps, ticket, contacts, recipient) : text };
};

const staffText = (
  { deps, ticket, contacts, customerName, nameIn, page }: Context,
  { event, events, audience, side, recipient: { locale, canReply } }: NoticeReader,
): Delivery['payload'] => {
  const view = { ticket, customerName, nameOf: nameIn(locale), locale, link: page, now: deps.now() };
  if (side === 'robot') return staffNoticeText(events, view, 'robot');
  const isPublic = invitesPublicReply(event, ticket) && events.every((one) => one.visibility === 'public');
  const readers = contacts && isPublic ? replyReaders(contacts, ticket) : undefined;
  return {
    ...staffNoticeText(events, { ...view, readers }, audience === 'mentioned' ? audience : 'staff'),
    ...(canReply ? readers && { takesPublicReply: true } : { readOnly: true }),
  };
};

const payloadFor = (context: Context, reader: NoticeReader): Delivery['payload'] => {
  const { event, events, side, route } = reader;
  const text = side === 'customer' ? customerText(context, reader) : staffText(context, reader);
  if (side === 'robot') return text;
  // Only the vendor's public replies take their files along.
  const attachments = events
    .filter((one) => one.visibility === 'public' && (one.kind === 'update-posted' || isAnswer(one)))
    .flatMap(attachmentsOf);
  return {
    ...text,
    ...(attachments.length > 0 && { attachments }),
    ...(route.channel !== 'email' && { card: cardOf({ event, record: context.ticket }, context.page) }),
  };
};

/** The number of the duplicate, if these events are one ticket's half of a merge. */
const duplicateIn = (events: readonly TicketEvent[], ticket: TicketRecord): unknown =>
  events.some(({ data }) => data.mergedInto)
    ? ticket.no
    : events.find(({ kind }) => kind === 'merged')?.data.ticket;

const headOf = ({ now }: ExpandDeps, { tenant, customer, no }: TicketRecord, { seq, kind }: TicketEvent) => ({
  id: `${ticketWorkflowId(tenant, no)}/${seq}`,
  tenant,
  customer,
  about: no,
  seq,
  event: kind,
  now: now(),
});

/** One delivery for each person who hears of the action. */
export const lettersOf = async (
  deps: ExpandDeps,
  ticket: TicketRecord,
  action: readonly TicketEvent[],
  policy?: NoticePolicy,
): Promise<Delivery[]> => {
  const { store } = deps;
  const { tenant, customer } = ticket;
  const scope = noticeScope(ticket);
  const { readers, contacts } = await readersOfAction(store, ticket, action, policy);
  if (readers.length === 0) return [];

  const isReceipt = readers.some(
    ({ event, audience }) => event.kind === 'opened' && audience === 'requester',
  );
  const [nameIn, customerRow, article] = await Promise.all([
    namesOf(store, scope, action, ticket),
    contacts?.customer ?? store.registers.get(scope, 'customers', customer),
    isReceipt ? articleForReceipt(store, scope, ticket) : undefined,
  ]);
  const page = `${deps.consoleUrl}/tickets/${ticket.no}`;
  const context = {
    deps,
    ticket,
    contacts,
    customerName: customerRow?.name ?? customer,
    nameIn,
    page,
    article,
  };
  const duplicate = duplicateIn(action, ticket);
  return readers.flatMap((reader) =>
    notify({
      ...headOf(deps, ticket, reader.event),
      audience: reader.audience,
      byContract: reader.byContract,
      to: [reader.recipient],
      text: () => payloadFor(context, reader),
      // Both halves of a merge give a reader the same delivery id, so only the first is sent.
      ...(duplicate !== undefined && {
        id: `ticket/${tenant}/${duplicate}/merge`,
        to: [{ ...reader.recipient, key: idHash(reader.destination) }],
      }),
    }),
  );
};

export const expandNotice = async (deps: ExpandDeps, row: Notice): Promise<Delivery[]> => {
  const { store } = deps;
  const { record: ticket, action = [row.event] } = row;
  const policy = await noticePolicyOf(store, ticket);
  const toWebhooks = notify({
    ...headOf(deps, ticket, row.event),
    audience: 'webhook',
    to: audiencesOf(row.event, ticket, policy).has('webhook')
      ? await webhooksOf(store, noticeScope(ticket), row)
      : [],
    text: ({ event }) => webhookPayload({ ...row, event }, deps.intakeUrl),
  });
  return [...(await lettersOf(deps, ticket, action, policy)), ...toWebhooks];
};

/** For the store of a process that writes a ticket's deliveries with its events. After a failure, a job tries again. */
export const deliveryWriter =
  (deps: () => ExpandDeps, logger: Logger) =>
  async (notices: Notice[]): Promise<Delivery[] | undefined> => {
    try {
      return (await Promise.all(notices.map((notice) => expandNotice(deps(), notice)))).flat();
    } catch (err) {
      logger.warn({ err, workflowId: notices[0]?.workflowId }, 'failed to write the deliveries; will retry');
      return undefined;
    }
  };
