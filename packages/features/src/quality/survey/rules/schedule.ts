/** When a plan's surveys are sent. */
import { dateAfter } from '@perennial/domain/time/duration';
import type { SurveyPlan } from '../model.ts';
import type { SurveyKind } from '../rules.ts';

const monthsOf = { 'month': 1, 'quarter': 3, 'half-year': 6 };

/** Early enough for the answers to reach the annual review. */
const annualLeadDays = 45;

/**
 * A periodic survey follows each period of the contract, except the last of a year if there is an annual one. The dates
 * are in order, and `to` is the contract's last day.
 */
export const surveyDates = (
  { every, annual }: Pick<SurveyPlan, 'every' | 'annual'>,
  { from, to }: { from: string; to: string },
): { kind: SurveyKind; date: string }[] => {
  const dates: { kind: SurveyKind; date: string }[] = [];
  const end = dateAfter(to, { days: 1 });
  for (let months = 1, date = from; date < end; months += 1) {
    date = dateAfter(from, { months });
    const isLast = date >= end;
    if (annual && (isLast || months % 12 === 0)) {
      const ahead = dateAfter(isLast ? end : date, { days: -annualLeadDays });
      dates.push({ kind: 'annual', date: ahead < from ? from : ahead });
    } else if (every !== 'none' && months % monthsOf[every] === 0)
      dates.push({ kind: 'periodic', date: isLast ? to : date });
  }
  return dates.sort((a, b) => a.date.localeCompare(b.date));
};
