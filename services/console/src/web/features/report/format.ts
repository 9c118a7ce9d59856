/** Figures as their reader writes them; the words are those of the printed report. */
import type { MetricUnit } from '@perennial/domain/metrics/rules';
import { type QuarterlyWord, quarterlyWord } from '@perennial/i18n/quarterly-report/words';
import { durationWords, sayDuration } from '../../parts/duration.ts';
import { useMoney } from '../../parts/money.ts';
import { useNumber } from '../../parts/number.ts';
import { useLang, useWords } from '../../words/lang.tsx';
import { pseudo } from '../../words/words.ts';

export const useReportWord = (): ((word: QuarterlyWord) => string) => {
  const { lang } = useLang();
  return (word) => (lang === 'pseudo' ? pseudo(quarterlyWord('en', word)) : quarterlyWord(lang, word));
};

export const percent = (value: number): string => `${value.toFixed(3)} %`;

export const useFigureText = (): ((unit: MetricUnit, value: number, currency?: string) => string) => {
  const count = useNumber();
  const money = useMoney();
  const time = useWords(durationWords);
  return (unit, value, currency = 'CNY') => {
    switch (unit) {
      case 'count':
      case 'units':
        return count(value);
      case 'percent':
        return percent(value);
      case 'duration':
        return sayDuration(value, time);
      case 'money':
        return money(value, currency);
    }
  };
};
