import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../../../errors.ts';
import { duplicateFaults } from '../../../input/pairs.ts';
import type { DateRange } from '../../../time/rules.ts';
import { yearRangesOf } from '../years.ts';
import { paymentScheduleOf } from './normalize.ts';
import type { PaymentScheduleFile } from './schema.ts';
import { sharesOfYear } from './shares.ts';

const path = '/paymentSchedule';

const totalFaults = (file: PaymentScheduleFile, term: DateRange): FieldFault[] => {
  const contract = { ...term, paymentSchedule: paymentScheduleOf(file) };
  return yearRangesOf(term).flatMap((year) => {
    const total = sharesOfYear(contract, year).reduce((sum, { milliPct }) => sum + milliPct, 0);
    if (total === 0 || total === 100_000) return [];
    return { path, code: 'total', ...msg('contract.sharesTotal', { ...year, total: total / 1_000 }) };
  });
};

export const paymentScheduleFaults = (
  file: PaymentScheduleFile | undefined,
  term: DateRange | undefined,
  hasFee: boolean,
): FieldFault[] => {
  if (!file) return [];
  return [
    ...(hasFee ? [] : [{ path, code: 'noFee', ...msg('contract.sharesNeedFee') }]),
    ...duplicateFaults(
      file.map(({ on }) => on),
      (i) => `${path}/${i}/on`,
      (date) => msg('contract.duplicateShare', { date }),
    ),
    ...(term ? totalFaults(file, term) : []),
  ];
};
