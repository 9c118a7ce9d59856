import { levels } from '../../desk/ticket/rules.ts';
import { usualNotice } from '../change-notice/periods.ts';
import type { Hours } from '../sla/policy/rules.ts';
import type { Contract } from './rules.ts';

/**
 * In which hours people of both sides can be waited for: those of the contract's notices, or else those of its least urgent
 * clock that does not run around the clock. One with a calendar comes first, because it knows the holidays.
 */
export const peopleHours = (
  contract: Pick<Contract, 'changeNotice' | 'levels'> | undefined,
  usual: Hours = usualNotice.hours,
): Hours => {
  if (contract?.changeNotice?.hours) return contract.changeNotice.hours;
  const all = levels
    .toReversed()
    .flatMap((level) => contract?.levels[level]?.clocks ?? [])
    .map(({ hours }) => hours)
    .filter(({ kind }) => kind !== '24x7');
  return all.find(({ kind }) => kind === 'calendar') ?? all[0] ?? usual;
};
