/** Destinations that need a pause, with its end and cause. Per process: each one learns of it from its own failure. */
import { isPersonalChannel } from '@perennial/domain/platform/notice/channel';
import { backOffMs } from '@perennial/domain/time/back-off';
import type { Text } from '@perennial/messages/message';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { isUrgent } from '@perennial/store/platform/notification/urgent';

export type Pause = {
  until: number;
  error: Text;
  /** Of the mail server: the addresses that it has deferred since it last took a mail, and how often it was paused for that. */
  deferred?: { addresses: Set<string>; pauses: number };
};
export type Pauses = Map<string, Pause>;

/** The longest pause of a whole destination, unless its Retry-After asks for more. */
export const maxPauseMs = 60_000;

/** A server that defers so many addresses in a row defers all. It may only seem so, and is therefore tried again soon. */
const deferredAll = { addresses: 3, maxMs: 15_000 };
const deferringServer = 'email/deferring';

/** All vendors share the mail server. Every other provider account is one vendor's. */
const destinationOf = ({ channel, tenant, address }: Delivery): string =>
  channel === 'email' ? channel : `${channel}/${tenant}/${isPersonalChannel(channel) ? '' : address}`;

const mailboxOf = ({ address }: Delivery): string => `email/${address}`;

/** Parallel deliveries fail together, and a later failure must not shorten the pause. */
const extend = (pauses: Pauses, key: string, pause: Pause): void =>
  void pauses.set(key, { ...pause, until: Math.max(pauses.get(key)?.until ?? 0, pause.until) });

export const pauseDestination = (pauses: Pauses, delivery: Delivery, pause: Pause): void =>
  extend(pauses, destinationOf(delivery), pause);

/** A 4xx reply may be about one mailbox, which must not hold up the others, or about the server. */
export const noteDeferral = (pauses: Pauses, delivery: Delivery, pause: Pause, now: number): void => {
  extend(pauses, mailboxOf(delivery), pause);
  const { until = 0, deferred = { addresses: new Set<string>(), pauses: 0 } } =
    pauses.get(deferringServer) ?? {};
  const isDue = deferred.addresses.add(delivery.address).size >= deferredAll.addresses && until <= now;
  const next = isDue ? now + backOffMs(deferred.pauses++, deferredAll) : until;
  pauses.set(deferringServer, { until: next, error: pause.error, deferred });
};

export const noteSent = (pauses: Pauses, delivery: Delivery): void => {
  if (delivery.channel !== 'email') return;
  pauses.delete(mailboxOf(delivery));
  pauses.delete(deferringServer);
};

/** A page or a code is offered in spite of deferrals. */
export const pauseOf = (pauses: Pauses, delivery: Delivery, now: number): Pause | undefined => {
  const deferrals =
    delivery.channel === 'email' && !isUrgent(delivery) ? [mailboxOf(delivery), deferringServer] : [];
  return [destinationOf(delivery), ...deferrals]
    .map((key) => pauses.get(key))
    .find((one) => one && now < one.until);
};
