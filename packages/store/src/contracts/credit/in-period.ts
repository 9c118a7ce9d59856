import { isWithin, type Period } from '@perennial/domain/contracts/attainment/in-period';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '../../every-item.ts';
import { bookingSpan } from '../contract/effective.ts';
import type { CreditRecord } from './port.ts';
import type { CreditRepository } from './repository.ts';

/** The credits that a report of the period shows, newest first. */
export const creditsIn = async (
  credits: Pick<CreditRepository, 'list'>,
  scope: Scope,
  contract: Contract,
  period: Period,
): Promise<CreditRecord[]> => {
  const span = bookingSpan(contract, period);
  const all = await everyItem((page) => credits.list(scope, { ...page, contract: contract.id }));
  return all.filter(({ credit }) => isWithin(credit.dueAt, span));
};
