/** The queue of inbound messages. */

import { hourMs } from '@perennial/domain/calendar/dates';
import { type InboundDraft, type InboundMessage, inboundLimits } from '@perennial/domain/inbound/rules';
import type { StoreContext } from '../core/context.ts';
import { leaseRows } from '../core/queue.ts';
import { textUpdate } from '../core/text-update.ts';
import type { Session } from '../core/transaction.ts';
import { queueDeliveries } from '../delivery/queue.ts';
import { deliveryOf } from '../delivery/row.ts';
import { queueForIndex } from '../search/queue.ts';
import type { InboundRepository } from './port.ts';
import { bounded, expiry, externalKeyOf, leaseMs, newRow, rowId, senderKeyOf } from './row.ts';
import { triageInbox } from './triage.ts';

const latestMails = 50;

const unhandled = { state: { $ne: 'done' }, 'message.adoption': { $exists: false } } as const;

export const inboundRepository = (context: StoreContext): InboundRepository => {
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
    accept: (tenant, drafts, cursor) =>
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
    acceptLeased: (tenant, draft) => transact((session) => insert(session, tenant, draft, now() + leaseMs)),
    defer: (tenant, draft, dueAt) =>
      transact(async (session) => {
        const stored = await insert(session, tenant, draft, dueAt);
        const { _id, message } = newRow(tenant, draft, now(), dueAt);
        const $set = { message: { ...stored, ...message }, ...(!stored.outcome && { dueAt }) };
        await rows.inbound.updateOne({ _id, ...unhandled }, { $set }, { session, ignoreUndefined: true });
        return stored;
      }),

    async withdraw(message) {
      await rows.inbound.deleteOne({
        _id: rowId(message),
        ...unhandled,
        'message.pagedAt': { $exists: false },
      });
    },

    find: async (tenant, draft) =>
      (await rows.inbound.findOne({ _id: newRow(tenant, draft, 0, 0)._id }))?.message,
    lease: (limit) => leaseRows(rows.inbound, now(), leaseMs, limit),
    async retry(message, dueAt) {
      await rows.inbound.updateOne(
        { _id: rowId(message), state: 'queued' },
        { $set: { dueAt }, $inc: { attempts: 1 } },
      );
    },
    finish: (message, result, answers = []) =>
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
    async ticketOf({ tenant, channel }, externalIds) {
      const keys = externalIds.map((id) => externalKeyOf(channel, id));
      if (keys.length === 0) return undefined;
      const filter = { tenant, 'externalKey': { $in: keys }, 'message.ticket': { $exists: true } };
      const found = await rows.inbound.find(filter).limit(100).toArray();
      return keys.flatMap((key) => found.filter((row) => row.externalKey === key))[0]?.message.ticket;
    },
    async mailsOf(tenant, ticket) {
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
    countRecent: (message, outcome, withinMs) =>
      rows.inbound.countDocuments({
        'tenant': message.tenant,
        'senderKey': senderKeyOf(message),
        'message.outcome': outcome,
        'message.receivedAt': { $gt: message.receivedAt - withinMs, $lte: message.receivedAt },
      }),
    async pagedOn(tenant, ticket) {
      const filter = { tenant, 'message.ticket': ticket, 'message.pagedAt': { $exists: true } };
      return (await rows.inbound.find(filter).toArray()).map(({ message }) => message);
    },
    claimPage: (message) =>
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
    async bounced(tenant, _id, error) {
      const { $set, $unset } = textUpdate('lastError', { message: error });
      const filter = { _id, tenant, state: { $ne: 'parked' as const } };
      await rows.deliveries.updateOne(filter, { $set: { state: 'parked', ...$set }, $unset });
      const row = await rows.deliveries.findOne({ _id, tenant });
      return row ? deliveryOf(row) : undefined;
    },
  };
};
