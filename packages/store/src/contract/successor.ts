import type { Contract } from '@perennial/domain/contract/rules';
import { addDays } from '@perennial/domain/time/dates';

/** The customer's contract that starts on the day after this one ends: the one that a renewal names, else the first by id. */
export const successorOf = (
  { customer, to }: Contract,
  all: readonly Contract[],
  renewedAs?: unknown,
): Contract | undefined => {
  const next = all.filter((one) => one.customer === customer && to < one.from && one.from === addDays(to, 1));
  return next.find(({ id }) => id === renewedAs) ?? next[0];
};
