import { acquireLaneSlot } from '@perennial/connectors/database/ledger/lane-slot';
import { paceOf } from '@perennial/connectors/database/ledger/pace';
import { msg } from '@perennial/messages/message';
import type { Heartbeat } from './heartbeat.ts';
import type { OpenTarget } from './run-context.ts';
import { sleep } from './sleep.ts';
import { laneSlotsFor } from './throttle.ts';

const pollMs = 100;

/**
 * Waits for a concurrency slot, which is required to open the source and is released with the target session.
 * Returns undefined once `isWorthIt` returns false.
 */
export const waitForLaneSlot = async (
  { plan, run, target }: Pick<OpenTarget, 'plan' | 'run' | 'target'>,
  { signal, waits }: Pick<Heartbeat, 'signal' | 'waits'>,
  isWorthIt: () => Promise<boolean>,
): Promise<number | undefined> => {
  for (let said = false; ;) {
    const seats = laneSlotsFor(plan.throttle, await paceOf(target, run));
    const seat = await acquireLaneSlot(target, run, seats);
    if (seat !== undefined && said) waits();
    if (seat !== undefined || !(await isWorthIt())) return seat;
    waits(msg('throttle.lanes', { max: seats }));
    said = true;
    await sleep(pollMs, signal);
  }
};
