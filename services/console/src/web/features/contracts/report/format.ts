/** Formats metric values. The texts are those of the printed report. */

import { percentText } from '@perennial/domain/contracts/metrics/percent';
import type { MetricUnit } from '@perennial/domain/contracts/metrics/rules';
import { quarterlyMessages } from '@perennial/messages/contracts/quarterly-report';
import { useMessages } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { useMoney } from '../../../parts/money.ts';
import { useNumber } from '../../../parts/number.ts';

export const useReportT = (): ReturnType<typeof quarterlyMessages> => useMessages(quarterlyMessages);

export const percent = (value: number): string => percentText(value).replaceAll(' ', '\u00a0');

export const useFigureText = (): ((unit: MetricUnit, value: number, currency?: string) => string) => {
  const count = useNumber();
  const money = useMoney();
  const duration = useDuration();
  return (unit, value, currency = 'CNY') => {
    switch (unit) {
      case 'count':
      case 'units':
        return count(value);
      case 'percent':
        return percent(value);
      case 'duration':
        return duration(value);
      case 'money':
        return money(value, currency);
    }
  };
};
