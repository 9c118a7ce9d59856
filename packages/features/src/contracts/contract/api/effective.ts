/** From when an amendment holds. */
import { dayMs, dayOf } from '@perennial/domain/contracts/calendar/dates';
import { instantOf } from '@perennial/domain/contracts/calendar/zone';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';

type Dates = Pick<Contract, 'from' | 'to' | 'timeZone'>;

const midnight = (timeZone: string, date: string): number => instantOf(timeZone, (dayOf(date) ?? 0) * dayMs);

/**
 * `asked` is a date of the contract's zone or an ISO instant. Without it a first version holds from the contract's first
 * day and an amendment from now, or from that day while it lies ahead.
 * @throws DomainError `request.invalid` where the contract does not run on that day.
 */
export const effectiveFromOf = (
  contract: Dates,
  asked: string | undefined,
  { isFirst, now }: { isFirst: boolean; now: number },
): number => {
  const { from, to, timeZone } = contract;
  const start = midnight(timeZone, from);
  if (asked === undefined) return isFirst ? start : Math.max(now, start);
  const at = dayOf(asked) === undefined ? Date.parse(asked) : midnight(timeZone, asked);
  const date = dateAt(timeZone, at);
  if (from <= date && date <= to) return at;
  const message = msg('contract.effectiveOutside', { from, to });
  throw invalid([{ path: '/effectiveFrom', code: 'outside', ...message }]);
};
