import { earlier, includes, later } from '../../../time/dates.ts';
import type { DateRange } from '../../../time/rules.ts';
import type { Contract, PaymentShare } from '../rules.ts';

/** `year` is one of `yearRangesOf`. A share dated before the term belongs to the first year, and one after it to the last. */
export const sharesOfYear = (
  { from, to, paymentSchedule = [] }: Pick<Contract, 'from' | 'to' | 'paymentSchedule'>,
  year: DateRange,
): PaymentShare[] => paymentSchedule.filter(({ on }) => includes(year, later(from, earlier(on, to))));
