import { addDays, addMonths } from '../../time/dates.ts';
import type { DateRange } from '../../time/rules.ts';

export const lastDayOfYear = (from: string): string => addDays(addMonths(from, 12), -1);

/** Both dates belong to a term, so one that ends on its anniversary starts another contract year for a single day. */
export const endsOnAnniversary = ({ from, to }: DateRange): boolean =>
  from < to && from.slice(4) === to.slice(4);
