/** One event becomes the deliveries the notice table asks for. */

import { noticeText } from '@perennial/compose/notice';
import {
  audiences,
  customerAudiences,
  type NoticeTable,
  noticeTable,
  withFollowers,
} from '@perennial/domain/notice/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { attachmentsOf, isAnswer } from '@perennial/domain/ticket/message/rules';
import type { Store } from '@perennial/features/store';
import { notify } from '@perennial/store/delivery/notify';
import type { MasterKey } from '@perennial/store/master-key/ring';
import type { Delivery, NoticeRow } from '@perennial/store/ports';
import { isUnanswered, outageLinkOf } from './acknowledgement.ts';
import { cardOf, emailWhilePaged, robotsOf } from './chat.ts';
import { namesOf } from './names-of.ts';
import { recipientsOf } from './recipients.ts';

export type ExpandDeps = {
  store: Pick<Store, 'registers' | 'contracts' | 'channels' | 'pagings' | 'inbound'>;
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

export const expandNotice = async (deps: ExpandDeps, row: NoticeRow): Promise<Delivery[]> => {
  const { event, record, tenant, workflowId, customer } = row;
  const scope: Scope = { tenant, actor: systemActor, requestId: row.id };
  const nameIn = await namesOf(deps.store, scope, event, record);
  const page = `${deps.consoleUrl}/tickets/${record.no}`;
  const outageLink = outageLinkOf(deps, row);
  const json = webhookBody(row, `${deps.intakeUrl}/v1/tickets/${record.no}`);
  // Only the vendor's public replies take their files along.
  const attachments =
    (event.kind === 'update-posted' || isAnswer(event)) && event.visibility !== 'internal'
      ? attachmentsOf(event)
      : [];
  const table = withFollowers(event.kind, (await tableFor(deps, scope, row))[event.kind]);
  // By destination: a person in several audiences is notified once, as a member of the first.
  const deliveries: Delivery[] = [];
  const taken = new Set<string>();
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
  for (const audience of audiences) {
    const byContract = table[audience];
    if (byContract === undefined) continue;
    if (isForStaffOnly && customerAudiences.has(audience)) continue;
    const recipients = await recipientsOf(deps.store, scope, audience, event, record);
    for (const delivery of notify({
      ...about,
      audience,
      byContract,
      // Nobody is notified of their own action.
      to: recipients
        .filter(({ id }) => id !== event.actor.id)
        .map((one) => (customerAudiences.has(audience) ? one : unlessPaged(one))),
      text: ({ locale }, channel) => ({
        ...noticeText(
          event,
          record,
          locale,
          page,
          nameIn(locale),
          audience === 'mentioned',
          audience === 'requester' ? outageLink : undefined,
        ),
        ...(channel === 'webhook' ? { json } : attachments.length > 0 && { attachments }),
        ...(channel !== 'email' && channel !== 'webhook' && { card: cardOf(row, page) }),
      }),
    })) {
      const routes = [delivery, ...(delivery.fallbacks ?? [])];
      const destinations = routes.map(({ channel, address }) => `${channel}:${address.toLowerCase()}`);
      if (destinations.some((destination) => taken.has(destination))) continue;
      for (const destination of destinations) taken.add(destination);
      deliveries.push(delivery);
    }
  }
  const toRobots = notify({
    ...about,
    audience: 'group',
    to: await robotsOf(deps.store, row),
    text: ({ locale }) => noticeText(event, record, locale, page, nameIn(locale)),
  });
  return [...deliveries, ...toRobots];
};
