/** Counts the messages to each recipient across processes, so that a provider's limits are kept. */
import { type SendSlot, sendLimits, waitForSlot } from '@perennial/domain/platform/notice/limits';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';

/** The provider counts from when a request arrives, which is up to a timeout after it was counted here. */
const marginMs = 5_000;

const idOf = ({ tenant, budget, address }: SendSlot): string => `${tenant}/${budget}/${hashOf(address)}`;
const slotId = ({ key }: SendSlot): string => hashOf(key).slice(-16);

export const sendSlotRepository = ({ rows, transact, now }: StoreContext) => ({
  /** Counts the message and returns 0, or returns the milliseconds until it would fit. */
  take: (slot: SendSlot): Promise<number> =>
    transact(async (session) => {
      const [_id, key, at] = [idOf(slot), slotId(slot), now()];
      const limits = sendLimits[slot.budget].map(({ count, ms }) => ({ count, ms: ms + marginMs }));
      const longest = Math.max(...limits.map(({ ms }) => ms));
      const row = await rows.sendSlots.findOne({ _id }, { session });
      const sent = row?.sent.filter((one) => one.at > at - longest) ?? [];
      if (sent.some((one) => one.key === key)) return 0;
      const waitMs = waitForSlot(
        limits,
        sent.map((one) => one.at),
        at,
      );
      if (waitMs > 0) return waitMs;
      const next = { tenant: slot.tenant, sent: [...sent, { key, at }], expiresAt: new Date(at + longest) };
      await rows.sendSlots.replaceOne({ _id }, next, { session, upsert: true });
      return 0;
    }),
  async release(slot: SendSlot): Promise<void> {
    await rows.sendSlots.updateOne({ _id: idOf(slot) }, { $pull: { sent: { key: slotId(slot) } } });
  },
});
