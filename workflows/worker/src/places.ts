/** The places of a worker that copies: few, so whoever only rests lets another work there meanwhile. */
import type { ActivitySlotInfo, CustomSlotSupplier, SlotPermit } from '@temporalio/worker';

export type Places = {
  supplier: CustomSlotSupplier<ActivitySlotInfo>;
  /** Its own place is somebody else's until `resting` ends. Whoever came in stays: for a while there is one more at work. */
  aside: <T>(resting: () => Promise<T>) => Promise<T>;
};

/** No more than `size` rest beside their places, as each still holds connections and what it has read. */
export const openPlaces = (size: number): Places => {
  let taken = 0;
  let lent = 0;
  const waiting = new Set<() => void>();
  const take = (): SlotPermit => {
    taken += 1;
    return {};
  };
  const give = (): void => {
    taken -= 1;
    const [next] = waiting;
    if (taken < size) next?.();
  };
  const comeIn = (signal: AbortSignal): Promise<SlotPermit> =>
    new Promise((resolve, reject) => {
      const leave = (): void => {
        waiting.delete(enter);
        signal.removeEventListener('abort', giveUp);
      };
      const enter = (): void => {
        leave();
        resolve(take());
      };
      const giveUp = (): void => {
        leave();
        reject(signal.reason);
      };
      waiting.add(enter);
      signal.addEventListener('abort', giveUp, { once: true });
    });
  return {
    supplier: {
      type: 'custom',
      reserveSlot: async (_, signal) => (taken < size ? take() : comeIn(signal)),
      tryReserveSlot: () => (taken < size ? take() : null),
      markSlotUsed: () => undefined,
      releaseSlot: give,
    },
    aside: async (resting) => {
      if (lent >= size) return resting();
      lent += 1;
      give();
      try {
        return await resting();
      } finally {
        lent -= 1;
        taken += 1;
      }
    },
  };
};
