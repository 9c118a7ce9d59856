import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { canFollow, shareSites } from '@perennial/domain/contracts/contract/sites';
import { addDays } from '@perennial/domain/time/dates';

/** The contract for the same sites that starts on the day after this one ends: the one that a renewal names, else the first by id. */
export const successorOf = (
  contract: Contract,
  all: readonly Contract[],
  renewedAs?: unknown,
): Contract | undefined => {
  const next = all.filter((one) => canFollow(contract, one, all) && one.from === addDays(contract.to, 1));
  return next.find(({ id }) => id === renewedAs) ?? next.find((one) => shareSites(contract, one)) ?? next[0];
};
