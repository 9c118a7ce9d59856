/** The copy worker's concurrency slots. They are few, so an activity that only waits gives its slot to another. */
import type { ActivitySlotInfo, CustomSlotSupplier, SlotPermit } from '@temporalio/worker';

export type CopySlots = {
  supplier: CustomSlotSupplier<ActivitySlotInfo>;
  /** Call the result to take the slot back. That never waits, so the limit may be exceeded until other activities end. */
  releaseSlot: () => () => void;
  /** Releases the slot until `resting` ends. At most `size` activities do so, as each still holds connections and rows. */
  aside: <T>(resting: () => Promise<T>) => Promise<T>;
};

export const openCopySlots = (size: number): CopySlots => {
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
  const waitForSlot = (signal: AbortSignal): Promise<SlotPermit> =>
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
      reserveSlot: async (_, signal) => (taken < size ? take() : waitForSlot(signal)),
      tryReserveSlot: () => (taken < size ? take() : null),
      markSlotUsed: () => undefined,
      releaseSlot: give,
    },
    releaseSlot: () => {
      give();
      return take;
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
