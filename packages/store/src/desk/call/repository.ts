import { type Call, type CallEvent, withEvent } from '@perennial/domain/desk/call/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import type { ChannelRef } from '../channel/port.ts';

const keepDays = 90;

export const callRepository = ({ rows, transact }: StoreContext) => ({
  /** Applies an event to its call, and returns the call. A repeat changes nothing. */
  record: ({ tenant, id: source }: ChannelRef, event: CallEvent, at: number): Promise<Call> =>
    transact(async (session) => {
      const { callId, direction, from, to } = event;
      const id = hashOf([source, callId]).slice(-24);
      const _id = `${tenant}/${id}`;
      const old = (await rows.calls.findOne({ _id }, { session }))?.call;
      const call = withEvent(old ?? { tenant, id, source, direction, from, to, startedAt: at }, event, at);
      const expiresAt = new Date(Date.now() + keepDays * 86_400_000);
      await rows.calls.replaceOne({ _id }, { tenant, call, expiresAt }, { session, upsert: true });
      return call;
    }),
  get: async ({ tenant }: Scope, id: string): Promise<Call | undefined> =>
    (await rows.calls.findOne({ _id: `${tenant}/${id}` }))?.call,
  /** Newest first. */
  async list({ tenant }: Scope, { since, limit }: { since: number; limit: number }): Promise<Call[]> {
    const found = rows.calls.find({ tenant, 'call.startedAt': { $gte: since } });
    return (await found.sort({ 'call.startedAt': -1 }).limit(limit).toArray()).map((row) => row.call);
  },
  async logged({ tenant, id }: Call, ticket: string): Promise<void> {
    await rows.calls.updateOne({ _id: `${tenant}/${id}` }, { $set: { 'call.ticket': ticket } });
  },
});
