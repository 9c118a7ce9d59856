/** The contract's availability target and the periods in which it is judged. */

import { instantOf } from '@perennial/domain/contracts/calendar/zone';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { contractsAtSites } from '@perennial/domain/contracts/contract/sites';
import type { Span } from '@perennial/domain/delivery/freeze/rules';

export const contractSpan = ({ from, to, timeZone }: Pick<Contract, 'from' | 'to' | 'timeZone'>): Span => ({
  from: instantOf(timeZone, Date.parse(from)),
  to: instantOf(timeZone, Date.parse(to) + 86_400_000),
});

/** The site's contract that covers the latest part of the range, preferably one with a target. */
export const contractIn = (
  contracts: readonly Contract[],
  { id, customer }: { id: string; customer: string },
  range: Span,
): Contract | undefined => {
  const running = contracts.filter(
    (one) =>
      one.customer === customer && contractSpan(one).from < range.to && range.from < contractSpan(one).to,
  );
  return contractsAtSites(running, [id]).sort(
    (a, b) => Number(!a.availability) - Number(!b.availability) || b.from.localeCompare(a.from),
  )[0];
};
