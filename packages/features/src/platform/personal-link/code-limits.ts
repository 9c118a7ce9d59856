/** Limits on sending and trying mailed codes, shared by all processes. */
import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { sentCode } from '@perennial/domain/platform/people/sign-in';
import type { UseCaseDeps } from '../../deps.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

/** With `maxFailures` tries for each code, the daily limit also bounds guessing. */
const sendLimits = [
  { max: 1, periodMs: sentCode.resendMs },
  { max: sentCode.maxPerHour, periodMs: hourMs },
  { max: 10, periodMs: 24 * hourMs },
];

/** True for the first `max` callers. */
export const takeSlot = async (
  { store }: Deps,
  name: string,
  max: number,
  until: number,
): Promise<boolean> => {
  for (let slot = 0; slot < max; slot += 1)
    if (await store.identity.external.claim(`mailed-code ${name} ${slot}`, until)) return true;
  return false;
};

/** Counts one code for `recipient`. Returns 0 if it may be sent, or else the milliseconds until one may. */
export const countSending = async (deps: Deps, recipient: string): Promise<number> => {
  const at = deps.now();
  for (const { max, periodMs } of sendLimits) {
    const until = (Math.floor(at / periodMs) + 1) * periodMs;
    if (!(await takeSlot(deps, `${recipient} ${periodMs} ${until}`, max, until))) return until - at;
  }
  return 0;
};
