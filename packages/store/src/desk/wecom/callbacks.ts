/** What WeCom's callbacks leave behind: that they were handled, and that an account has messages to fetch. */

import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import type { ChannelRef } from '../channel/port.ts';
import type { KfSync } from './row.ts';

const callbackKey = ({ tenant, id }: ChannelRef): string => `${tenant}/${id}`;
const answerOf = (signature: string) => ({ _id: hashOf(`wecom ${signature}`) });

export const wecomCallbackRepository = ({ rows, now }: StoreContext) => ({
  /** The ids of the people who have this WeCom user id, in any case. */
  peopleWith(tenant: string, userId: string): Promise<string[]> {
    const pattern = new RegExp(`^${escapeRegExp(userId)}$`, 'i');
    return rows.registers.distinct('id', { tenant, 'register': 'people', 'row.contacts.wecom': pattern });
  },
  isHandled: async (signature: string): Promise<boolean> =>
    (await rows.usedAnswers.findOne(answerOf(signature))) !== null,
  async handled(signature: string, expiresAt: number): Promise<void> {
    await rows.usedAnswers.updateOne(
      answerOf(signature),
      { $set: { forgetAt: new Date(expiresAt) } },
      { upsert: true },
    );
  },
  /** Makes the account's sync due now. */
  async requestSync({ tenant, id }: ChannelRef, value?: string): Promise<void> {
    await rows.kfSyncs.updateOne(
      { _id: callbackKey({ tenant, id }) },
      {
        $set: { dueAt: now(), ...(value && { token: { value, at: now() } }) },
        $inc: { requests: 1 },
        $setOnInsert: { tenant, id, failures: 0 },
      },
      { upsert: true },
    );
  },
  /** Adds a sync for each account that has none, so that messages are fetched even if no callback arrives. */
  async ensureSyncs(refs: readonly ChannelRef[]): Promise<void> {
    for (const { tenant, id } of refs)
      await rows.kfSyncs.updateOne(
        { _id: callbackKey({ tenant, id }) },
        { $setOnInsert: { tenant, id, dueAt: now(), requests: 0, failures: 0 } },
        { upsert: true },
      );
  },
  dueSyncs: (): Promise<KfSync[]> => rows.kfSyncs.find({ dueAt: { $lte: now() } }).toArray(),
  /** It stays due if a callback has arrived since it was read. */
  async reschedule(sync: KfSync, next: { dueAt: number; failures: number }): Promise<void> {
    await rows.kfSyncs.updateOne({ _id: callbackKey(sync), requests: sync.requests }, { $set: next });
  },
  async removeSync(ref: ChannelRef): Promise<void> {
    await rows.kfSyncs.deleteOne({ _id: callbackKey(ref) });
  },
});
