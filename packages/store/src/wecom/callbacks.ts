/** What WeCom's callbacks leave behind: that they were handled, and that an account has messages to fetch. */

import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { ChannelRef } from '../channel/port.ts';
import type { StoreContext } from '../core/context.ts';
import { hashOf } from '../core/hash.ts';
import type { KfSync } from './row.ts';

export interface WecomCallbackRepository {
  /** The ids of the people who have this WeCom user id, in any case. */
  peopleWith(tenant: string, userId: string): Promise<string[]>;
  isHandled(signature: string): Promise<boolean>;
  handled(signature: string, expiresAt: number): Promise<void>;
  /** Makes the account's sync due now. */
  requestSync(ref: ChannelRef, token?: string): Promise<void>;
  /** Adds a sync for each account that has none, so that messages are fetched even if no callback arrives. */
  ensureSyncs(refs: readonly ChannelRef[]): Promise<void>;
  dueSyncs(): Promise<KfSync[]>;
  /** It stays due if a callback has arrived since it was read. */
  reschedule(sync: KfSync, next: { dueAt: number; failures: number }): Promise<void>;
  removeSync(ref: ChannelRef): Promise<void>;
}

const keyOf = ({ tenant, id }: ChannelRef): string => `${tenant}/${id}`;
const answerOf = (signature: string) => ({ _id: hashOf(`wecom ${signature}`) });

export const wecomCallbackRepository = ({ rows, now }: StoreContext): WecomCallbackRepository => ({
  peopleWith(tenant, userId) {
    const pattern = new RegExp(`^${escapeRegExp(userId)}$`, 'i');
    return rows.registers.distinct('id', { tenant, 'register': 'people', 'row.contacts.wecom': pattern });
  },
  isHandled: async (signature) => (await rows.usedAnswers.findOne(answerOf(signature))) !== null,
  async handled(signature, expiresAt) {
    await rows.usedAnswers.updateOne(
      answerOf(signature),
      { $set: { forgetAt: new Date(expiresAt) } },
      { upsert: true },
    );
  },
  async requestSync({ tenant, id }, value) {
    await rows.kfSyncs.updateOne(
      { _id: keyOf({ tenant, id }) },
      {
        $set: { dueAt: now(), ...(value && { token: { value, at: now() } }) },
        $inc: { requests: 1 },
        $setOnInsert: { tenant, id, failures: 0 },
      },
      { upsert: true },
    );
  },
  async ensureSyncs(refs) {
    for (const { tenant, id } of refs)
      await rows.kfSyncs.updateOne(
        { _id: keyOf({ tenant, id }) },
        { $setOnInsert: { tenant, id, dueAt: now(), requests: 0, failures: 0 } },
        { upsert: true },
      );
  },
  dueSyncs: () => rows.kfSyncs.find({ dueAt: { $lte: now() } }).toArray(),
  async reschedule(sync, next) {
    await rows.kfSyncs.updateOne({ _id: keyOf(sync), requests: sync.requests }, { $set: next });
  },
  async removeSync(ref) {
    await rows.kfSyncs.deleteOne({ _id: keyOf(ref) });
  },
});
