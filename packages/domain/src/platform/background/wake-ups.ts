/** How the store tells a polling loop that its queue has new work. */

export type WakeUpListener = {
  /** A row will be due in so many milliseconds; 0 if it is due now. */
  wake: (inMs: number) => void;
  onError: (err: unknown) => void;
};

export type WakeUpSubscription = {
  /** False while changes can be missed, for example during an election. The listener is woken when this changes. */
  isLive: () => boolean;
  stop: () => Promise<void>;
};

export type WakeUps = (listener: WakeUpListener) => WakeUpSubscription;
