/** One event becomes the deliveries the notice table asks for. */

import { noticeText } from '@perennial/compose/notice';
import { type StaffView, staffNoticeText } from '@perennial/compose/staff-notice';
import { hearsOfCorrection } from '@perennial/domain/notice/correction';
import {
  audiences,
  customerAudiences,
  type NoticeChannel,
  type NoticeTable,
  noticeTable,
  withFollowers,
} from '@perennial/domain/notice/rules';
import { replyReaders } from '@perennial/domain/notice/subscribers';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { attachmentsOf, isAnswer } from '@perennial/domain/ticket/message/rules';
import type { Store } from '@perennial/features/store';
import type { Locale } from '@perennial/messages/translate';
import { contactRowsOf } from '@perennial/store/delivery/contact-rows';
import { notify } from '@perennial/store/delivery/notify';
import type { MasterKey } from '@perennial/store/master-key/ring';
import type { Delivery, NoticeRow } from '@perennial/store/ports';
import { invitesPublicReply } from '../email/conversation.ts';
import { isUnanswered, outageLinkOf } from './acknowledgement.ts';
import { cardOf, emailWhilePaged, robotsOf } from './chat.ts';
import { namesOf } from './names-of.ts';
import { outsideRecipients } from './recipients.ts';
import { staffResolver } from './staff.ts';
import { subscriptionOffers } from './subscription-offer.ts';

export type ExpandDeps = {
  store: Pick<Store, 'registers' | 'contracts' | 'channels' | 'pagings' | 'inbound' | 'identity'>;
  now: () => number;
  /** Where programs read a ticket, and where people do. */
  intakeUrl: string;
  consoleUrl: string;
  /** Signs the link that confirms an outage. */
  master?: MasterKey;
};

const tableFor = async ({ store }: ExpandDeps, scope: Scope, { record }: NoticeRow): Promise<NoticeTable> => {
  const contract = await store.contracts.get(scope, record.contract.id, record.contract.version);
  return { ...noticeTable, ...contract?.notices };
};

/** What a webhook is told: the event and where the ticket stands; the receiver fetches the rest. */
const webhookBody = ({ event, record, workflowId }: NoticeRow, link: string) => ({
  type: `ticket.${event.kind}`,
  timestamp: new Date(event.at).toISOString(),
  data: {
    workflowId,
    seq: event.seq,
    no: record.no,
    customer: record.customer,
    site: record.site,
    module: record.module,
    state: record.state,
    level: record.level,
    title: record.title,
    assignee: record.assignee ?? null,
    event: event.data,
    link,
  },
});

/** A person in several audiences is notified once, as a member of the first. */
const oncePerDestination = (deliveries: Delivery[]): Delivery[] => {
  const taken = new Set<string>();
  return deliveries.filter((delivery) => {
    const routes = [delivery, ...(delivery.fallbacks ?? [])];
    const destinations = routes.map(({ channel, address }) => `${channel}:${address.toLowerCase()}`);
    if (destinations.some((destination) => taken.has(destination))) return false;
    for (const destination of destinations) taken.add(destination);
    return true;
  });
};

export const expandNotice = async (deps: ExpandDeps, row: NoticeRow): Promise<Delivery[]> => {
  const { event, record, tenant, workflowId, customer } = row;
  const scope: Scope = { tenant, actor: systemActor, requestId: row.id };
  const page = `${deps.consoleUrl}/tickets/${record.no}`;
  const outageLink = outageLinkOf(deps, row);
  const json = webhookBody(row, `${deps.intakeUrl}/v1/tickets/${record.no}`);
  // Only the vendor's public replies take their files along.
  const attachments =
    (event.kind === 'update-posted' || isAnswer(event)) && event.visibility !== 'internal'
      ? attachmentsOf(event)
      : [];
  const table = withFollowers(event.kind, (await tableFor(deps, scope, row))[event.kind]);
  const unlessPaged = await emailWhilePaged(deps.store, scope, row);
  const isForStaffOnly = event.visibility === 'internal' || (await isUnanswered(deps.store, scope, row));
  const about = {
    id: `${workflowId}/${event.seq}`,
    tenant,
    customer,
    about: record.no,
    seq: event.seq,
    event: event.kind,
    now: deps.now(),
  };
  const wanted = audiences
    .filter((one) => table[one] && !(isForStaffOnly && customerAudiences.has(one)))
    .filter((one) => event.kind !== 'corrected' || hearsOfCorrection(one, event, record));
  const isAnswerable = invitesPublicReply(event.kind);
  const [nameIn, customerRow, contacts] = await Promise.all([
    namesOf(deps.store, scope, event, record),
    deps.store.registers.get(scope, 'customers', record.customer),
    isAnswerable || wanted.some((one) => customerAudiences.has(one))
      ? contactRowsOf(deps.store, scope, record)
      : undefined,
  ]);
  const readers = contacts && isAnswerable ? replyReaders(contacts, record) : undefined;
  const offerTo = subscriptionOffers(deps, row, contacts);
  const staffOf = staffResolver(deps.store.registers, scope, row);
  const viewIn = (locale: Locale): StaffView => ({
    ticket: record,
    customerName: customerRow?.name ?? record.customer,
    nameOf: nameIn(locale),
    locale,
    link: page,
    now: about.now,
  });
  const extrasOn = (channel: NoticeChannel) => ({
    ...(channel === 'webhook' ? { json } : attachments.length > 0 && { attachments }),
    ...(channel !== 'email' && channel !== 'webhook' && { card: cardOf(row, page) }),
  });
  // Nobody is notified of their own action.
  const isOther = ({ id }: { id: string }): boolean => id !== event.actor.id;
  const deliveries: Delivery[] = [];
  for (const audience of wanted) {
    const head = { ...about, audience, byContract: table[audience] };
    const outside = await outsideRecipients(deps.store, scope, audience, row, {
      contacts,
      mailsRequester: wanted.includes('requester'),
    });
    const toOutside = notify({
      ...head,
      to: outside.filter(isOther),
      text: (recipient, channel) => {
        const { locale } = recipient;
        const { subject, text } = noticeText(
          event,
          record,
          locale,
          page,
          nameIn(locale),
          audience === 'requester' ? outageLink : undefined,
        );
        return {
          subject,
          text: channel === 'email' ? text + offerTo(recipient) : text,
          ...extrasOn(channel),
        };
      },
    });
    const toStaff = notify({
      ...head,
      to: (await staffOf(audience))
        .filter(isOther)
        .map((one) => ({ ...unlessPaged(one), canReply: one.canReplyByMail })),
      text: ({ locale, canReply }, channel) => ({
        ...staffNoticeText(
          event,
          { ...viewIn(locale), readers },
          audience === 'mentioned' ? audience : 'staff',
        ),
        ...(!canReply && { readOnly: true }),
        ...extrasOn(channel),
      }),
    });
    deliveries.push(...toOutside, ...toStaff);
  }
  const toRobots = notify({
    ...about,
    audience: 'group',
    to: await robotsOf(deps.store, row),
    text: ({ locale }) => staffNoticeText(event, viewIn(locale), 'robot'),
  });
  return [...oncePerDestination(deliveries), ...toRobots];
};
