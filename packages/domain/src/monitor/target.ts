/** The contract's availability target and the periods in which it is judged. */
import { instantOf } from '../calendar/zone.ts';
import type { Contract } from '../contract/rules.ts';
import type { Span } from '../freeze/rules.ts';

export const contractSpan = ({ from, to, timeZone }: Pick<Contract, 'from' | 'to' | 'timeZone'>): Span => ({
  from: instantOf(timeZone, Date.parse(from)),
  to: instantOf(timeZone, Date.parse(to) + 86_400_000),
});

/** The customer's contract that covers the latest part of the range, preferably one with a target. */
export const contractIn = (
  contracts: readonly Contract[],
  customer: string,
  range: Span,
): Contract | undefined =>
  contracts
    .filter(
      (one) =>
        one.customer === customer && contractSpan(one).from < range.to && range.from < contractSpan(one).to,
    )
    .toSorted((a, b) => Number(!a.availability) - Number(!b.availability) || b.from.localeCompare(a.from))[0];
