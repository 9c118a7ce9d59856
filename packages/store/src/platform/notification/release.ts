/** Ends the hold on a customer's notifications, and sends those that still matter. */

import { customerRow } from '@perennial/domain/customers/register/schema';
import { itemsOf, memberOf } from '@perennial/domain/input/salvage';
import { customerAudiences } from '@perennial/domain/platform/notice/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Rows } from '../../core/rows.ts';
import { isHeldRow } from '../../customers/register/held.ts';
import { registerKey } from '../../customers/register/references.ts';
import { writeRow } from '../../customers/register/write-row.ts';

type Row = Rows['deliveries'];

/** For each address, besides requests for a signature. */
const maxSent = 3;

const addressesIn = ({ row }: Rows['registers']): unknown[] => {
  if (memberOf(row, 'deactivatedAt')) return [];
  const contacts = memberOf(row, 'contacts');
  return [contacts, ...itemsOf(contacts)].flatMap((one) =>
    ['email', 'phone', 'wecom'].map((channel) => memberOf(one, channel)),
  );
};

/** `held`: one address's messages, newest first. Only the newest about each object is still true. */
const worthSending = (held: Row[], at: number): Row[] => {
  const current = [...Map.groupBy(held, ({ ticket }) => ticket).values()]
    .flatMap((same) => same.slice(0, 1))
    .filter(({ _id, audience }) => !(_id.startsWith('ticket/') && customerAudiences.has(audience)))
    .filter(({ letter }) => !(letter && 'expiresAt' in letter && letter.expiresAt <= at));
  const { signatures = [], others = [] } = Object.groupBy(current, ({ event }) =>
    event === 'approval-requested' ? 'signatures' : 'others',
  );
  return [...signatures, ...others.slice(0, maxSent)];
};

export const releases = ({ rows, transact, now }: StoreContext) => ({
  /** The number of held deliveries of each customer. */
  async countHeld({ tenant }: Scope): Promise<Map<string, number>> {
    const counts = await rows.deliveries
      .aggregate<{ _id: string; count: number }>([
        { $match: { tenant, state: 'held' } },
        { $group: { _id: '$customer', count: { $sum: 1 } } },
      ])
      .toArray();
    return new Map(counts.map(({ _id, count }) => [_id, count]));
  },
  /** Ends a customer's hold. The deliveries that are `kept` stay held, and can be replayed one by one. */
  release: (scope: Scope, customer: string, reason: string): Promise<{ sent: number; kept: number }> =>
    transact(async (session) => {
      const { tenant } = scope;
      const at = now();
      const old = await rows.registers.findOne(
        { _id: registerKey(tenant, 'customers', customer) },
        { session },
      );
      if (!old || !isHeldRow(old.row)) return { sent: 0, kept: 0 };
      const { notificationsHeld: _, ...row } = customerRow.parse(old.row);
      await writeRow(rows, session, { next: { ...old, row, rev: old.rev + 1 }, old, by: scope, at, reason });

      const held = await rows.deliveries
        .find({ tenant, state: 'held', customer }, { session })
        .sort({ createdAt: -1, seq: -1, _id: -1 })
        .toArray();
      const own = await rows.registers
        .find({ tenant, register: { $in: ['customers', 'sites', 'people'] }, customer }, { session })
        .toArray();
      // An address that has been corrected since may be a stranger's.
      const addresses = new Set(own.flatMap(addressesIn));
      const sent = [...Map.groupBy(held, ({ address }) => address)].flatMap(([address, theirs]) =>
        addresses.has(address) ? worthSending(theirs, at) : [],
      );
      await rows.deliveries.updateMany(
        { _id: { $in: sent.map(({ _id }) => _id) } },
        { $set: { state: 'queued', dueAt: at } },
        { session },
      );
      return { sent: sent.length, kept: held.length - sent.length };
    }),
});
