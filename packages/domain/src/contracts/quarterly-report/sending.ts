import { isCorrection, periodDates, periodNames } from '../attainment/period.ts';
import { type PeriodTerms, periodOn } from '../contract/periods.ts';

/** Whether one person sends this contract's quarterly reports, without signatures. */
export const sendsUnsigned = (
  { confirmByMail }: { confirmByMail?: boolean },
  { signaturesOnly }: { signaturesOnly?: boolean },
): boolean => confirmByMail === true && !signaturesOnly;

/** A quarter of the contract or of the calendar that overlaps the term. A correction is not one. */
export const isQuarterOf = (contract: PeriodTerms, period: string): boolean => {
  const { from, to } = periodDates(period);
  if (isCorrection(period) || to < contract.from || from > contract.to) return false;
  return [contract, { ...contract, periods: 'calendar' as const }].some((terms) =>
    periodNames(period).includes(periodOn(terms, 'quarter', from).name),
  );
};
