/** Sends deliveries, and writes those that an event's writer has left to a job. At least once: a repeat carries the same key. */

import { DeliveryFailed } from '@perennial/channels/port';
import type { Channels } from '@perennial/channels/registry';
import { letterText } from '@perennial/compose/letter';
import { isPersonalChannel } from '@perennial/domain/platform/notice/channel';
import { withDocumentLink } from '@perennial/features/contracts/report/link/url';
import { withTicketLink } from '@perennial/features/desk/ticket/link/url';
import { type ExpandDeps, expandNotice } from '@perennial/features/desk/ticket/notices/expand';
import { type OwnerLinkDeps, withApprovalLink } from '@perennial/features/platform/approval/link/url';
import type { Store } from '@perennial/features/store';
import { errorText } from '@perennial/messages/coded-error';
import { msg, type Text } from '@perennial/messages/message';
import type { Logger } from '@perennial/service-kit/logger';
import { type Poller, poll } from '@perennial/service-kit/poll';
import { inSpan, type Span, workflowIdAttribute } from '@perennial/service-kit/tracing';
import type { NotificationQueue } from '@perennial/store/platform/health/repository';
import type { NoticeRow } from '@perennial/store/platform/notice/port';
import { type AccessStore, mayReceive } from '@perennial/store/platform/notification/access';
import type { Delivery, DeliveryFailure } from '@perennial/store/platform/notification/port';
import { withReferenceData } from '@perennial/store/platform/reference/unit';
import { fallBackAfterMs, maxBackOffMs, retryPauseMs, retryPeriodMs } from './back-off.ts';
import { type DisableStore, disableWebhook } from './disable-webhook.ts';
import { type ErasedStore, reportUnsent, withErasuresInWords } from './erased.ts';
import type { MailRate } from './mail-rate.ts';
import {
  maxPauseMs,
  noteDeferral,
  noteSent,
  type Pause,
  type Pauses,
  pauseDestination,
  pauseOf,
} from './pauses.ts';

export type DispatchDeps = ExpandDeps &
  OwnerLinkDeps & {
    store: Pick<Store, 'notices' | 'deliveries' | 'queues'> & AccessStore & ErasedStore & DisableStore;
    channels: Channels;
    logger: Logger;
    mailRate?: MailRate;
    onOutcome?: (delivery: Delivery, outcome: 'sent' | 'failed' | 'parked') => void;
    /** Called when a loop has read its queue or finished a row, whatever the outcome. */
    onProgress?: (queue: NotificationQueue) => void;
  };

const leaseMs = 60_000;
/** Expanding is quick and can be repeated, so the events of a killed process need not wait as long as its deliveries. */
const noticeLeaseMs = 15_000;
const noticeTries = 5;
/** Sent side by side: one slow receiver holds up only its own lane. */
const lanes = 8;

const reasonOf = (e: unknown): string => (e instanceof Error ? e.message : String(e));

const expandOne = async (deps: DispatchDeps, row: NoticeRow, span: Span): Promise<void> => {
  const { store, now, logger } = deps;
  try {
    await store.notices.expand(row.id, await expandNotice(deps, row));
  } catch (e) {
    span.fail(e);
    const park = row.attempts + 1 >= noticeTries;
    logger[park ? 'error' : 'warn'](
      { notice: row.id, error: reasonOf(e), park },
      'failed to expand the event into deliveries',
    );
    await store.notices.failed(row.id, reasonOf(e), now() + retryPauseMs(row.attempts), park);
  }
};

/** Expands the waiting events, and returns their number. Access is tested again when each delivery is sent. */
export const expandOnce = async (deps: DispatchDeps): Promise<number> => {
  const rows = await deps.store.notices.lease(deps.now(), noticeLeaseMs, 50);
  for (const row of rows) {
    const attributes = { ...workflowIdAttribute(row.workflowId), 'perennial.event': row.event.kind };
    await inSpan('expand event', { kind: 'CONSUMER', parent: row.traceparent, attributes }, (span) =>
      withReferenceData(() => expandOne(deps, row, span)),
    );
  }
  deps.onProgress?.('notices');
  return rows.length;
};

const isOverdue = ({ failingSince, fallbacks }: Delivery, at: number): boolean =>
  failingSince !== undefined && at - failingSince >= (fallbacks?.length ? fallBackAfterMs : retryPeriodMs);

/** Schedules a retry. `park` ends the attempts on this channel: the delivery moves to its fallback if it has one. */
const settle = async (deps: DispatchDeps, delivery: Delivery, failure: DeliveryFailure): Promise<void> => {
  const { id, channel, fallbacks = [] } = delivery;
  const { deliveries } = deps.store;
  const movesOn = failure.park && fallbacks.length > 0;
  if (movesOn) await deliveries.fallBack(id, { channel, error: failure.error, at: failure.at });
  else await deliveries.failed(id, failure);
  if (failure.park || failure.attempted)
    deps.onOutcome?.(delivery, failure.park && !movesOn ? 'parked' : 'failed');
};

const recordFailure = async (
  deps: DispatchDeps,
  pauses: Pauses,
  delivery: Delivery,
  e: unknown,
): Promise<void> => {
  const { store, now, logger } = deps;
  const { retryable = true, retryAfterMs = 0, destination } = e instanceof DeliveryFailed ? e : {};
  const [at, error] = [now(), errorText(e)];
  const backOff = retryPauseMs(delivery.attempts, maxBackOffMs(delivery.channel));
  const park = !retryable || isOverdue(delivery, at);
  logger[park ? 'error' : 'warn']({ delivery: delivery.id, error: error.message, park }, 'delivery failed');
  if (destination === 'gone') await disableWebhook(store, delivery, at);
  const pause = { until: at + Math.max(retryAfterMs, Math.min(backOff, maxPauseMs)), error };
  if (destination === 'busy') pauseDestination(pauses, delivery, pause);
  else if (retryable && delivery.channel === 'email') noteDeferral(pauses, delivery, pause, at);
  const retryAt = at + Math.max(retryAfterMs, backOff);
  await settle(deps, delivery, { error, at, retryAt, park, attempted: true });
};

const pauseFor = ({ mailRate, now }: DispatchDeps, pauses: Pauses, delivery: Delivery): Pause | undefined => {
  const pause = pauseOf(pauses, delivery, now());
  if (pause) return pause;
  const waitMs = mailRate?.(delivery, now()) ?? 0;
  return waitMs > 0 ? { until: now() + waitMs, error: msg('sender.mailRate') } : undefined;
};

/** A code or link that no longer works would only mislead. */
const hasExpired = ({ letter, createdAt }: Delivery, now: number): boolean => {
  if (letter && 'minutes' in letter) return createdAt + letter.minutes * 60_000 <= now;
  return letter !== undefined && 'expiresAt' in letter && letter.expiresAt <= now;
};

/** The earlier message may be on its way in another process, so its due time is only a lease's end. */
const orderPollMs = 2_000;

const sendOne = async (deps: DispatchDeps, pauses: Pauses, delivery: Delivery, span: Span): Promise<void> => {
  const { store, channels, now, onOutcome } = deps;
  const { id, address, tenant, ticket, letter, locale } = delivery;
  const giveUp = (error: Text): Promise<void> =>
    settle(deps, delivery, { error, at: now(), retryAt: now(), park: true, attempted: false });
  if (hasExpired(delivery, now())) return giveUp(msg('sender.expired'));
  // Before the first await, so that the mail rate's slots go to the deliveries in their order.
  const pause = pauseFor(deps, pauses, delivery);
  if (isPersonalChannel(delivery.channel) && (await store.erasures.isErasedAddress(tenant, address))) {
    await reportUnsent(deps, delivery);
    return giveUp(msg('sender.erased'));
  }
  if (pause) {
    span.fail('paused');
    const park = isOverdue(delivery, now());
    return settle(deps, delivery, {
      error: pause.error,
      at: now(),
      retryAt: pause.until,
      park,
      attempted: false,
    });
  }
  if (!(await mayReceive(store, delivery))) return giveUp(msg('sender.noAccess'));
  const { path, ...payload }: Delivery['payload'] = letter
    ? letterText(locale, letter)
    : withErasuresInWords(delivery);
  if (path) payload.text += `\n${deps.consoleUrl}${path}\n`;
  payload.text = withTicketLink(deps, delivery, withDocumentLink(deps, delivery, payload.text));
  try {
    const channel = channels[delivery.channel];
    if (!channel)
      throw new DeliveryFailed(`The ${delivery.channel} channel is not set up`, { retryable: false });
    await channel.deliver({
      key: id,
      tenant,
      about: ticket,
      notice: { event: delivery.event, audience: delivery.audience },
      locale,
      to: address,
      writtenAt: delivery.createdAt,
      thread: `${tenant}/${ticket}`,
      ...payload,
      ...(await withApprovalLink(deps, delivery, payload)),
    });
  } catch (e) {
    span.fail(e);
    return recordFailure(deps, pauses, delivery, e);
  }
  noteSent(pauses, delivery);
  await store.deliveries.sent(id, now());
  onOutcome?.(delivery, 'sent');
};

const sendInSpan = (deps: DispatchDeps, pauses: Pauses, delivery: Delivery): Promise<void> => {
  const { channel, event, attempts, traceparent: parent } = delivery;
  const attributes = {
    'perennial.channel': channel,
    'perennial.event': event,
    'perennial.attempt': attempts + 1,
  };
  return inSpan(`deliver ${channel}`, { kind: 'CLIENT', parent, attributes }, (span) =>
    withReferenceData(() => sendOne(deps, pauses, delivery, span)),
  );
};

const isOrdered = ({ id, channel }: Delivery): boolean =>
  id.startsWith('ticket/') && isPersonalChannel(channel);

const conversationOf = (one: Delivery): string =>
  isOrdered(one) ? [one.tenant, one.ticket, one.channel, one.address].join('/') : one.id;

/** One reader gets one ticket's messages in the order of their writing. */
const sendInOrder = async (deps: DispatchDeps, pauses: Pauses, delivery: Delivery): Promise<void> => {
  const { store, now } = deps;
  const mayWait = isOrdered(delivery) && delivery.seq > 1 && !pauseOf(pauses, delivery, now());
  const dueAt = mayWait ? await store.deliveries.earlierDueAt(delivery) : undefined;
  if (dueAt === undefined) return sendInSpan(deps, pauses, delivery);
  return store.deliveries.postpone(delivery.id, Math.min(Math.max(dueAt, now() + 100), now() + orderPollMs));
};

/** Sends what is due, and returns how many deliveries were taken. */
export const sendOnce = async (deps: DispatchDeps, pauses: Pauses = new Map()): Promise<number> => {
  const due = await deps.store.deliveries.lease(deps.now(), leaseMs, 64);
  const waiting = [...Map.groupBy(due, conversationOf).values()];
  const lane = async (): Promise<void> => {
    for (let next = waiting.shift(); next; next = waiting.shift())
      for (const delivery of next.sort((a, b) => a.seq - b.seq)) {
        await sendInOrder(deps, pauses, delivery);
        deps.onProgress?.('deliveries');
      }
  };
  await Promise.all(Array.from({ length: Math.min(lanes, due.length) }, lane));
  deps.onProgress?.('deliveries');
  return due.length;
};

export const runDispatcher = (deps: DispatchDeps, intervalMs = 250): Pick<Poller, 'stop'> => {
  const pauses: Pauses = new Map();
  const { queues } = deps.store;
  const run = (queue: NotificationQueue, once: () => Promise<number>): Poller =>
    poll({
      work: () => once().then(() => queues.dueInMs(queue)),
      wakeUps: queues.wakeUps(queue === 'notices' ? 'jobs' : queue),
      intervalMs,
      onError: (err) => deps.logger.warn({ err, queue }, 'failed to read the delivery queue; will retry'),
    });
  const pollers = [run('notices', () => expandOnce(deps)), run('deliveries', () => sendOnce(deps, pauses))];
  return { stop: async () => void (await Promise.all(pollers.map(({ stop }) => stop()))) };
};
