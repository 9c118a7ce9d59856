/** Processes the messages that listeners have stored, and those whose first attempt failed. */

import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { DomainError, httpStatus } from '@perennial/domain/errors';
import { backOffMs } from '@perennial/domain/time/back-off';
import { reportDelayed } from './delayed.ts';
import type { InboundDeps } from './deps.ts';
import { processInbound, toTriage } from './process.ts';

type Leased = { message: InboundMessage; attempts: number };

/** All senders of a batch are served at once, so that their tickets share transactions. */
const batch = 32;
const maxAttempts = 3;
/** About a minute, in which the watchdog usually repairs the workflow. */
const quietAttempts = 6;

const isOutage = (e: unknown): boolean => e instanceof DomainError && httpStatus[e.code] === 503;

/** An outage is waited out. After repeated errors of any other kind, the message goes to the triage inbox. */
const attempt = async (deps: InboundDeps, { message, attempts }: Leased): Promise<void> => {
  const { store, now, logger } = deps;
  try {
    await processInbound(deps, message);
  } catch (err) {
    logger.warn({ err, message: message.id, attempts }, 'failed to process an inbound message');
    const stalled = isOutage(err) && attempts >= quietAttempts && (await reportDelayed(deps, message));
    if (stalled) await store.inbound.finish(message, { ...toTriage(message, 'failed'), ticket: stalled });
    else if (isOutage(err) || attempts + 1 < maxAttempts)
      await store.inbound.retry(message, now() + backOffMs(attempts, { maxMs: 30_000 }));
    else await store.inbound.finish(message, toTriage(message, 'failed'));
  }
};

/** Returns whether there was any. One sender's messages are processed in order, so that a reply finds its ticket. */
export const drainInbound = async (deps: InboundDeps): Promise<boolean> => {
  const leased = await deps.store.inbound.lease(batch);
  const inOrder = leased.toSorted((a, b) => a.message.receivedAt - b.message.receivedAt);
  const isReply = ({ message }: Leased): boolean => Boolean(message.references?.length);
  const bySender = [
    ...Map.groupBy(inOrder, ({ message }) => `${message.tenant}/${message.from.address}`).values(),
  ];
  // A reply may also answer another sender's message of this batch.
  for (const queue of [
    bySender.filter((one) => !one.some(isReply)),
    bySender.filter((one) => one.some(isReply)),
  ]) {
    await Promise.all(
      queue.map(async (ofSender) => {
        for (const one of ofSender) await attempt(deps, one);
      }),
    );
  }
  return leased.length > 0;
};
