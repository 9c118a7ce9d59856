/**
 * What a ticket's new events cause besides their own rows: deliveries, pages, rules and evidence. The caller plans them from
 * the cache of reference data, and they are written in the events' transaction.
 */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { withdrawalActor } from '@perennial/domain/desk/ticket-import/rules';
import { ruleTriggers, type TicketRule } from '@perennial/domain/desk/ticket-rule/rules';
import { runId, runsFor } from '@perennial/domain/desk/ticket-rule/runs';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { groupByAction, mainEventOf } from '@perennial/domain/platform/notice/action';
import { type Traced, traced } from '@perennial/domain/platform/trace/context';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { scheduleJob } from '../../platform/job/write.ts';
import type { Notice } from '../../platform/notice/port.ts';
import { type NoticeJob, noticeJob, noticeJobs } from '../../platform/notice/row.ts';
import { isCustomerHeld } from '../../platform/notification/hold.ts';
import type { Delivery } from '../../platform/notification/port.ts';
import { insertDeliveries } from '../../platform/notification/queue.ts';
import { cached } from '../../platform/reference/cache.ts';
import { queueEvidence } from '../../prevention/collector/queue.ts';
import { followTickets } from '../paging/follow-tickets.ts';
import type { TicketDeps } from './ticket-deps.ts';

type News = { workflowId: string; record: TicketRecord; events: readonly TicketEvent[]; untold?: true };

export type Plan = {
  rules: readonly TicketRule[];
  /** Undefined if jobs must write them. They hold only if all `eventCount` events are new to the store. */
  deliveries: Delivery[] | undefined;
  eventCount: number;
  trace: Traced;
};

const toldEvents = ({ events, untold }: News): TicketEvent[] =>
  untold ? [] : events.filter(({ data }) => data.copied !== true);

/** Webhooks get each event, so each is a notice. People get one notification, from that of the action's main event. */
const noticesOf = (news: News): Notice[] => {
  const { workflowId, record } = news;
  const events = toldEvents(news)
    .filter(({ actor }) => actor.id !== withdrawalActor.id)
    .map(({ commandId: _, ...event }) => event);
  const actions = groupByAction(events);
  return events.map((event) => {
    const notice = { tenant: record.tenant, customer: record.customer, workflowId, event, record };
    const action = actions.find((one) => one.includes(event)) ?? [];
    return action.length > 1 ? { ...notice, action: mainEventOf(action) === event ? action : [] } : notice;
  });
};

const rulesOf = (rows: Collections, tenant: string): Promise<TicketRule[]> =>
  cached(rows, tenant, 'ticket-rules', async () => {
    const found = await rows.ticketRules
      .find({ tenant, isOpen: true })
      .sort({ 'ticket-rule.openedAt': 1, _id: 1 })
      .toArray();
    return found.map((row) => row['ticket-rule'] as TicketRule);
  });

const isTrigger = ({ kind }: TicketEvent): boolean => ruleTriggers.some((one) => one === kind);

const planDeliveries = async (
  { rows }: StoreContext,
  { deliveriesOf }: TicketDeps,
  news: News,
): Promise<Delivery[] | undefined> => {
  const { tenant, customer, level } = news.record;
  // A P1's notifications depend on its page, and a held customer's on the stored ticket.
  if (!deliveriesOf || level === 'P1' || (await isCustomerHeld(rows, tenant, customer))) return undefined;
  return deliveriesOf(noticesOf(news));
};

export const planEffects = async (store: StoreContext, deps: TicketDeps, news: News): Promise<Plan> => {
  const [rules, deliveries] = await Promise.all([
    toldEvents(news).some(isTrigger) ? rulesOf(store.rows, news.record.tenant) : [],
    planDeliveries(store, deps, news),
  ]);
  return { rules, deliveries, eventCount: news.events.length, trace: traced() };
};

/** `events` are those that the store did not have. */
export const writeEffects = async (
  store: StoreContext,
  session: Session,
  written: readonly (News & { plan: Plan })[],
): Promise<void> => {
  const { rows, now } = store;
  const [deliveries, jobs]: [Delivery[], NoticeJob[]] = [[], []];
  for (const { plan, ...news } of written) {
    if (plan.deliveries && plan.eventCount === news.events.length)
      deliveries.push(...plan.deliveries.map((one) => ({ ...one, ...plan.trace })));
    else jobs.push(...noticesOf(news).map((notice) => noticeJob(notice, now(), plan.trace)));
    for (const run of runsFor(plan.rules, news.record, toldEvents(news).filter(isTrigger)))
      await scheduleJob(rows, session, 'ticket-rule', { tenant: news.record.tenant, id: runId(run) }, now());
  }
  await insertDeliveries(rows, session, deliveries);
  if (jobs.length > 0) await noticeJobs(rows).insertMany(jobs, { session });
  const changes = written.flatMap(({ record, events, untold }) =>
    events.map((event) => ({ record, event, untold: untold || event.data.copied === true })),
  );
  await followTickets(store, session, changes);
  await queueEvidence(store, session, changes);
};
