/** Each customer's chat in WeChat customer service: when they last wrote, and what has been sent since. */
import { type KfSlot, kfWindow } from '@perennial/domain/platform/notice/limits';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';

/** A failure is reported within the three days for which WeCom keeps events. */
const keepMs = kfWindow.ms + 3 * 86_400_000;
const keepSent = 50;
/** Leaves two of the five for answers to the new message. */
const maxResent = 3;

const idOf = (tenant: string, user: string): string => `${tenant}/${hashOf(user)}`;

export const kfChatRepository = ({ rows, transact, now }: StoreContext) => ({
  /** The customer wrote, which allows five more messages. Queues the last answers that found no way to them again. */
  heard: (
    { tenant, id: channel }: { tenant: string; id: string },
    { id, user, at }: { id: string; user: string; at: number },
  ): Promise<void> =>
    transact(async (session) => {
      const _id = idOf(tenant, user);
      const row = await rows.kfChats.findOne({ _id }, { session });
      if (row && (row.heard.id === id || row.heard.at > at)) return;
      const next = {
        tenant,
        channel,
        heard: { id, at },
        sent: row?.sent ?? [],
        expiresAt: new Date(at + keepMs),
      };
      await rows.kfChats.replaceOne({ _id }, next, { session, upsert: true });
      const parked = { tenant, state: 'parked', channel: 'wecom-kf', address: user } as const;
      const newest = await rows.deliveries
        .find(parked, { session })
        .sort({ createdAt: -1 })
        .limit(maxResent)
        .toArray();
      for (const { _id, createdAt } of newest)
        await rows.deliveries.updateOne(
          { _id },
          { $set: { state: 'queued', dueAt: createdAt, attempts: 0 }, $unset: { failingSince: '' } },
          { session },
        );
    }),
  /** A delivery that asks again gets the same slot. */
  takeSlot: (tenant: string, user: string, delivery: string): Promise<KfSlot> =>
    transact(async (session): Promise<KfSlot> => {
      const _id = idOf(tenant, user);
      const row = await rows.kfChats.findOne({ _id }, { session });
      if (!row || now() >= row.heard.at + kfWindow.ms) return { refused: 'expired' };
      const after = row.heard.id;
      const msgid = hashOf([delivery, after]).slice(-32);
      const used = row.sent.filter((one) => one.after === after).map((one) => one.msgid);
      if (!used.includes(msgid)) {
        if (used.length >= kfWindow.count) return { refused: 'used' };
        used.push(msgid);
        const sent = [...row.sent, { msgid, delivery, after }].slice(-keepSent);
        await rows.kfChats.updateOne({ _id }, { $set: { sent } }, { session });
      }
      return { channel: row.channel, msgid, isLast: used.indexOf(msgid) === kfWindow.count - 1 };
    }),
  async deliveryOf(tenant: string, user: string, msgid: string): Promise<string | undefined> {
    const row = await rows.kfChats.findOne({ _id: idOf(tenant, user) });
    return row?.sent.find((one) => one.msgid === msgid)?.delivery;
  },
});
