import { CancellationScope, isCancellation, sleep, type TimerOptions } from '@temporalio/workflow';
import type { Machine } from './machine.ts';

type Deadline = { at: number; label: string };

/** The one timer that all of a ticket's deadlines share. It wakes the main loop. */
export const deadlineTimer = (machine: Machine, optionsOf: (label: string) => TimerOptions) => {
  let armed: (Deadline & { scope: CancellationScope }) | undefined;
  return {
    /** Restarts the timer only if the deadline has changed, so that most commands add no timer events to the history. */
    set(next: Deadline | undefined): void {
      if (armed?.at === next?.at && armed?.label === next?.label) return;
      armed?.scope.cancel();
      armed = undefined;
      if (!next) return;
      const scope = new CancellationScope();
      armed = { ...next, scope };
      scope
        .run(() => sleep(Math.max(1, next.at - Date.now()), optionsOf(next.label)))
        .then(
          () => {
            armed = undefined;
            machine.wake();
          },
          (e: unknown) => {
            if (!isCancellation(e)) machine.fail(e);
          },
        );
    },
  };
};
