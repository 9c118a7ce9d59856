import { paceOf } from '@perennial/connectors/database/ledger/pace';
import { takeSeat } from '@perennial/connectors/database/ledger/seat';
import { english } from '@perennial/messages/message';
import type { Beating } from './beating.ts';
import { rest } from './rest.ts';
import type { OpenTarget } from './run-context.ts';
import { seatsFor } from './throttle.ts';

const lookAgainMs = 100;

/**
 * Waits for one of the seats of a run: only who has one opens the source. It is given back with the target's session.
 * Undefined: all were taken for as long as it was worth waiting.
 */
export const waitForSeat = async (
  { plan, run, target }: Pick<OpenTarget, 'plan' | 'run' | 'target'>,
  { signal, waits }: Pick<Beating, 'signal' | 'waits'>,
  isWorthIt: () => Promise<boolean>,
): Promise<number | undefined> => {
  for (let said = false; ; ) {
    const seats = seatsFor(plan.throttle, await paceOf(target, run));
    const seat = await takeSeat(target, run, seats);
    if (seat !== undefined && said) waits();
    if (seat !== undefined || !(await isWorthIt())) return seat;
    waits(english('throttle.lanes', { max: seats }));
    said = true;
    await rest(lookAgainMs, signal);
  }
};
