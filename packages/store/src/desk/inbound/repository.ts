/** The queue of inbound messages. */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import {
  type InboundDraft,
  type InboundMessage,
  type InboundOutcome,
  inboundLimits,
} from '@perennial/domain/desk/inbound/rules';
import type { StoreContext } from '../../core/context.ts';
import { leaseRows } from '../../core/queue.ts';
import { textUpdate } from '../../core/text-update.ts';
import type { Session } from '../../core/transaction.ts';
import type { Delivery } from '../../platform/notification/port.ts';
import { queueDeliveries } from '../../platform/notification/queue.ts';
import { deliveryOf } from '../../platform/notification/row.ts';
import { queueForIndex } from '../../platform/search/queue.ts';
import type { InboundResult, MailHead } from './port.ts';
import { bounded, expiry, externalKeyOf, leaseMs, newRow, rowId, senderKeyOf } from './row.ts';
import { triageInbox } from './triage.ts';

const latestMails = 50;

const unhandled = { state: { $ne: 'done' }, 'message.adoption': { $exists: false } } as const;

export const inboundRepository = (context: StoreContext) => {
  const { rows, transact, now } = context;
  const insert = async (
    session: Session,
    tenant: string,
    draft: InboundDraft,
    dueAt: number,
  ): Promise<InboundMessage> => {
    const row = newRow(tenant, draft, now(), dueAt);
    const known = await rows.inbound.findOne({ _id: row._id }, { session });
    if (!known) await rows.inbound.insertOne(row, { session, ignoreUndefined: true });
    return (known ?? row).message;
  };
  return {
    ...triageInbox(context),
    /**
     * Stores the new ones of the messages, and the channel's cursor, in one transaction. Acknowledge them to the sender
     * afterwards. Returns them all in order, a repeat as it was first stored. Intake processes them within a poll interval.
     */
    accept: (
      tenant: string,
      drafts: readonly InboundDraft[],
      cursor?: { source: string; value: string },
    ): Promise<InboundMessage[]> =>
      transact(async (session) => {
        const messages: InboundMessage[] = [];
        // Due within the last millisecond and in sequence, so that they are leased in this order.
        for (const [i, draft] of drafts.entries())
          messages.push(await insert(session, tenant, draft, now() - (drafts.length - i) / drafts.length));
        if (cursor)
          await rows.channels.updateOne(
            { _id: `${tenant}/${cursor.source}` },
            { $set: { cursor: cursor.value } },
            { session },
          );
        return messages;
      }),
    /** As `accept`, but leased to the caller, who processes it at once. */
    acceptLeased: (tenant: string, draft: InboundDraft): Promise<InboundMessage> =>
      transact((session) => insert(session, tenant, draft, now() + leaseMs)),
    /** Stores a message to be processed at `dueAt`. A repeat postpones it and replaces its content, until an agent has handled it. */
    defer: (tenant: string, draft: InboundDraft, dueAt: number): Promise<InboundMessage> =>
      transact(async (session) => {
        const stored = await insert(session, tenant, draft, dueAt);
        const { _id, message } = newRow(tenant, draft, now(), dueAt);
        const $set = { message: { ...stored, ...message }, ...(!stored.outcome && { dueAt }) };
        await rows.inbound.updateOne({ _id, ...unhandled }, { $set }, { session, ignoreUndefined: true });
        return stored;
      }),

    /** Deletes a deferred message, unless an agent has handled it or somebody was paged for it. */
    async withdraw(message: InboundMessage): Promise<void> {
      await rows.inbound.deleteOne({
        _id: rowId(message),
        ...unhandled,
        'message.pagedAt': { $exists: false },
      });
    },

    /** The stored message of which this one would be a repeat. */
    find: async (tenant: string, draft: InboundDraft): Promise<InboundMessage | undefined> =>
      (await rows.inbound.findOne({ _id: newRow(tenant, draft, 0, 0)._id }))?.message,
    /** Messages that wait to be processed, of every vendor, oldest first. */
    lease: (limit: number): Promise<{ message: InboundMessage; attempts: number }[]> =>
      leaseRows(rows.inbound, now(), leaseMs, limit),
    async retry(message: InboundMessage, dueAt: number): Promise<void> {
      await rows.inbound.updateOne(
        { _id: rowId(message), state: 'queued' },
        { $set: { dueAt }, $inc: { attempts: 1 } },
      );
    },
    /** Stores the outcome with the answers to send. Changes nothing if another process was faster. */
    finish: (
      message: InboundMessage,
      result: InboundResult,
      answers: readonly Delivery[] = [],
    ): Promise<InboundMessage> =>
      transact(async (session) => {
        const _id = rowId(message);
        const done = { ...message, ...result };
        const { tenant, ticket, quoted } = done;
        if (quoted) done.quoted = bounded(quoted);
        const set = result.triage
          ? ({ state: 'triage', dueAt: done.triage?.dueAt ?? now() } as const)
          : ({ state: 'done', expiresAt: expiry() } as const);
        const { matchedCount } = await rows.inbound.updateOne(
          { _id, state: 'queued' },
          { $set: { ...set, message: done } },
          { session, ignoreUndefined: true },
        );
        if (matchedCount === 0) return (await rows.inbound.findOne({ _id }, { session }))?.message ?? done;
        // The message expires, but retention must still know the ticket of its original.
        if (done.original && ticket)
          await rows.attachments.updateOne(
            { _id: `${tenant}/${done.original.sha256}` },
            { $set: { ticket } },
            { session },
          );
        await queueDeliveries(rows, session, answers);
        if (quoted && ticket) await queueForIndex(rows, session, [{ tenant, kind: 'ticket', no: ticket }]);
        return done;
      }),
    /** The ticket of the first of these earlier messages that has one. */
    async ticketOf(
      { tenant, channel }: InboundMessage,
      externalIds: readonly string[],
    ): Promise<string | undefined> {
      const keys = externalIds.map((id) => externalKeyOf(channel, id));
      if (keys.length === 0) return undefined;
      const filter = { tenant, 'externalKey': { $in: keys }, 'message.ticket': { $exists: true } };
      const found = await rows.inbound.find(filter).limit(100).toArray();
      return keys.flatMap((key) => found.filter((row) => row.externalKey === key))[0]?.message.ticket;
    },
    /** The first and the latest mails that reached a ticket, oldest first. */
    async mailsOf(tenant: string, ticket: string): Promise<MailHead[]> {
      const read = (order: 1 | -1, limit: number) =>
        rows.inbound
          .find(
            {
              tenant,
              'message.ticket': ticket,
              'message.channel': 'email',
              'message.outcome': { $in: ['opened', 'appended'] },
            },
            { projection: { 'message.text': 0, 'message.quoted': 0 } },
          )
          .sort({ 'message.receivedAt': order })
          .limit(limit)
          .toArray();
      const latest = (await read(-1, latestMails)).reverse();
      const first = latest.length < latestMails ? [] : await read(1, 1);
      return [...first, ...latest].map((row) => row.message);
    },
    /** The same sender's messages with this outcome in the time before the message arrived. */
    countRecent: (message: InboundMessage, outcome: InboundOutcome, withinMs: number): Promise<number> =>
      rows.inbound.countDocuments({
        'tenant': message.tenant,
        'senderKey': senderKeyOf(message),
        'message.outcome': outcome,
        'message.receivedAt': { $gt: message.receivedAt - withinMs, $lte: message.receivedAt },
      }),
    /** The messages on a ticket about which somebody was paged. */
    async pagedOn(tenant: string, ticket: string): Promise<InboundMessage[]> {
      const filter = { tenant, 'message.ticket': ticket, 'message.pagedAt': { $exists: true } };
      return (await rows.inbound.find(filter).toArray()).map(({ message }) => message);
    },
    /** Reserves one of the hour's pages for unverified emergencies. Returns false if none is left. */
    claimPage: (message: InboundMessage): Promise<boolean> =>
      transact(async (session) => {
        const { tenant } = message;
        // Concurrent claims conflict on this row, so that they cannot pass the limit together.
        await rows.counters.updateOne(
          { _id: `${tenant}/inbound-pages` },
          { $inc: { value: 1 } },
          { session, upsert: true },
        );
        // Counted apart, so that doubtful messages cannot use up the pages of a reported outage.
        const emergency = message.emergency ? true : { $ne: true };
        const filter = { tenant, 'message.pagedAt': { $gt: now() - hourMs }, 'message.emergency': emergency };
        const paged = await rows.inbound.find(filter, { session }).toArray();
        if (paged.some(({ _id }) => _id === rowId(message))) return true;
        const own = paged.filter(({ senderKey }) => senderKey === senderKeyOf(message));
        if (paged.length >= inboundLimits.pagesPerVendor || own.length >= inboundLimits.pagesPerSender)
          return false;
        await rows.inbound.updateOne(
          { _id: rowId(message) },
          { $set: { 'message.pagedAt': now(), ...(message.emergency && { 'message.emergency': true }) } },
          { session },
        );
        return true;
      }),
    /** Marks a sent delivery as failed, and returns it. */
    async bounced(tenant: string, _id: string, error: string): Promise<Delivery | undefined> {
      const { $set, $unset } = textUpdate('lastError', { message: error });
      const filter = { _id, tenant, state: { $ne: 'parked' as const } };
      await rows.deliveries.updateOne(filter, { $set: { state: 'parked', ...$set }, $unset });
      const row = await rows.deliveries.findOne({ _id, tenant });
      return row ? deliveryOf(row) : undefined;
    },
  };
};
