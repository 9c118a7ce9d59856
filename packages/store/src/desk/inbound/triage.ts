/** The triage inbox, and the log of all inbound messages. Both are for the vendor's staff only. */

import type { Adoption, InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { pageOf, pairCursor } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type Entry, entryOf } from '../../platform/audit/entry.ts';
import type { Delivery } from '../../platform/notification/port.ts';
import { queueDeliveries } from '../../platform/notification/queue.ts';
import type { InboundFilter } from './port.ts';
import { expiry, leaseMs, rowId, senderKeyOf } from './row.ts';

const maxDismissed = 1_000;

const handledError = ({ ticket }: InboundMessage): DomainError =>
  new DomainError(
    'inbound.handled',
    ticket ? msg('inbound.handledAs', { no: ticket }) : msg('inbound.handled'),
  );

export const triageInbox = ({ rows, transact, now }: StoreContext) => {
  const byId = ({ tenant, customer }: Scope, id: string) => ({
    _id: customer === undefined ? `${tenant}/${id}` : '',
  });
  const audited = (scope: Scope, action: string, message: InboundMessage, reason?: string): Entry =>
    entryOf(scope, { type: 'inbound', id: message.id, action, at: now(), record: message, reason });
  const handled = ({ actor }: Scope, message: InboundMessage, note?: string): InboundMessage => {
    const { triage } = message;
    const by = { by: actor.name ?? actor.id, at: now(), ...(note && { note }) };
    return triage ? { ...message, triage: { ...triage, handled: by } } : message;
  };
  return {
    get: async (scope: Scope, id: string): Promise<InboundMessage | undefined> =>
      (await rows.inbound.findOne(byId(scope, id)))?.message,
    /** The triage inbox oldest first, any other list newest first. */
    async list(
      { tenant, customer }: Scope,
      { outcome, channel, ticket, limit, cursor }: InboundFilter,
    ): Promise<Page<InboundMessage>> {
      if (customer !== undefined) return { items: [] };
      const [order, beyond] = outcome === 'triage' ? ([1, '$gt'] as const) : ([-1, '$lt'] as const);
      const after = pairCursor(cursor);
      const found = await rows.inbound
        .find({
          tenant,
          ...(outcome === 'triage' ? { state: outcome } : outcome && { 'message.outcome': outcome }),
          ...(channel && { 'message.channel': channel }),
          ...(ticket && { 'message.ticket': ticket }),
          ...(after && {
            $or: [
              { 'message.receivedAt': { [beyond]: after[0] } },
              { 'message.receivedAt': after[0], '_id': { [beyond]: after[1] } },
            ],
          }),
        })
        .sort({ 'message.receivedAt': order, '_id': order })
        .limit(limit + 1)
        .toArray();
      return pageOf(
        found,
        limit,
        (row) => row.message,
        (row) => [row.message.receivedAt, row._id],
      );
    },
    summary: async ({ tenant }: Scope): Promise<{ waiting: number; overdue: number }> => ({
      waiting: await rows.inbound.countDocuments({ state: 'triage', tenant }),
      overdue: await rows.inbound.countDocuments({ state: 'triage', tenant, dueAt: { $lte: now() } }),
    }),
    /**
     * Queues a message again with an agent's decision, leased to the caller.
     * @throws DomainError `inbound.handled` unless it waits in triage or was set aside.
     */
    adopt: (scope: Scope, id: string, adoption: Adoption): Promise<InboundMessage | undefined> =>
      transact(async (session) => {
        const row = await rows.inbound.findOne(byId(scope, id), { session });
        if (!row) return undefined;
        const { outcome, ...before } = row.message;
        if (outcome !== 'triage' && outcome !== 'ignored' && outcome !== 'bounce')
          throw handledError(row.message);
        const message = handled(scope, { ...before, adoption });
        await rows.inbound.updateOne(
          { _id: row._id },
          {
            $set: { state: 'queued', dueAt: now() + leaseMs, attempts: 0, message },
            $unset: { expiresAt: '' },
          },
          { session, ignoreUndefined: true },
        );
        await appendAudit(rows, session, [audited(scope, 'inbound.adopted', message)]);
        return message;
      }),
    /**
     * Takes it out of the triage inbox; with `sameSender`, also the sender's other waiting messages. Returns them.
     * A possible outage stays on its ticket.
     */
    dismiss: (
      scope: Scope,
      id: string,
      { reason, sameSender }: { reason: string; sameSender: boolean },
    ): Promise<InboundMessage[]> =>
      transact(async (session) => {
        const row = await rows.inbound.findOne(byId(scope, id), { session });
        if (!row) return [];
        if (row.state !== 'triage') throw handledError(row.message);
        const { tenant, senderKey } = row;
        // Each possible outage needs a look of its own.
        const others = {
          tenant,
          senderKey,
          state: 'triage',
          'message.outcome': 'triage',
          _id: { $ne: row._id },
        } as const;
        const more = sameSender
          ? await rows.inbound.find(others, { session }).limit(maxDismissed).toArray()
          : [];
        const messages = [row, ...more].map(({ message }) =>
          handled(scope, message.outcome === 'triage' ? { ...message, outcome: 'ignored' } : message, reason),
        );
        await rows.inbound.bulkWrite(
          messages.map((message) => ({
            updateOne: {
              filter: { _id: rowId(message) },
              update: { $set: { state: 'done', expiresAt: expiry(), message } },
            },
          })),
          { session },
        );
        await appendAudit(
          rows,
          session,
          messages.map((one) => audited(scope, 'inbound.dismissed', one, reason)),
        );
        return messages;
      }),
    /** Queues the sender's other messages again that wait only because nobody knew the sender. */
    async requeueUnknown(message: InboundMessage): Promise<void> {
      // A message that paged somebody stays with them.
      await rows.inbound.updateMany(
        {
          'tenant': message.tenant,
          'senderKey': senderKeyOf(message),
          'state': 'triage',
          'message.triage.reason': 'unknownSender',
          'message.pagedAt': { $exists: false },
        },
        [
          { $set: { state: 'queued', dueAt: '$message.receivedAt', attempts: 0 } },
          { $unset: ['message.outcome', 'message.triage'] },
        ],
      );
    },
    /** Overdue messages of every vendor that nobody was reminded of. */
    async overdue(limit: number): Promise<InboundMessage[]> {
      const filter = {
        'state': 'triage',
        'dueAt': { $lte: now() },
        'message.triage.remindedAt': { $exists: false },
      } as const;
      return (await rows.inbound.find(filter).limit(limit).toArray()).map((row) => row.message);
    },
    reminded: (messages: readonly InboundMessage[], reminders: readonly Delivery[]): Promise<void> =>
      transact(async (session) => {
        const filter = { _id: { $in: messages.map(rowId) } };
        await rows.inbound.updateMany(filter, { $set: { 'message.triage.remindedAt': now() } }, { session });
        await queueDeliveries(rows, session, reminders);
      }),
  };
};
