import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../../errors.ts';
import { availabilityClock } from '../../prevention/availability/rules.ts';
import { addDays } from '../../time/dates.ts';
import { isEntered } from './entered.ts';
import type { Contract } from './rules.ts';
import { endsOnAnniversary } from './term-length.ts';

/** What is valid in a contract, but probably not meant. */
export const contractWarnings = (
  contract: Pick<Contract, 'from' | 'to' | 'credits' | 'unentered'>,
): FieldFault[] => {
  const { from, to, credits } = contract;
  const warnings: FieldFault[] = [];
  if (endsOnAnniversary({ from, to }))
    warnings.push({
      path: '/to',
      code: 'extraDay',
      ...msg('contract.extraDay', { from, to, last: addDays(to, -1) }),
    });
  if (
    !isEntered(contract, 'sla') &&
    credits?.clauses.some(({ on }) => on.clocks?.join() !== availabilityClock)
  )
    warnings.push({ path: '/credits', code: 'noSla', ...msg('contract.creditsWithoutSla') });
  return warnings;
};
