import { type PeriodTerms, periodsIn } from '@perennial/domain/contracts/contract/periods';
import { later } from '@perennial/domain/time/dates';

/** The contract's quarters and years so far, newest first, and then those of the calendar where they differ. */
export const reportPeriods = (contract: PeriodTerms, today: string): string[] => {
  const soFar = { from: contract.from, to: later(today, contract.from) };
  const names = [contract, { ...contract, periods: 'calendar' as const }].flatMap((terms) =>
    (['quarter', 'year'] as const).flatMap((per) => periodsIn(terms, per, soFar).toReversed()),
  );
  return [...new Set(names.map(({ name }) => name))];
};
