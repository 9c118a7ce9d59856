import { addDays, addMonths } from '../../time/dates.ts';

/** Moves the shipped example, which is written for the calendar year 2026, so that it starts on `from`. */
export const moveExample = (text: string, from: string, years = 1): string => {
  const moved: Record<string, string> = {
    '2026': from.slice(0, 4),
    '2026-01-01': from,
    '2026-06-30': addDays(addMonths(from, 6), -1),
    '2026-07-01': addMonths(from, 6),
    '2026-12-31': addDays(addMonths(from, 12 * years), -1),
  };
  return text.replaceAll(/2026(-\d\d-\d\d)?/g, (date) => moved[date] ?? date);
};
