import {
  type Difference,
  figureUnits,
  isAddedLater,
  type Standing,
} from '@perennial/domain/customers/correction/rules';
import { correctionMessages } from '@perennial/messages/customers/correction';
import { amountText } from '@perennial/messages/format/money';
import { label } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';
import { periodText } from './period.ts';

export const differenceLines = (
  differences: readonly Difference[],
  currency: string,
  locale: Locale,
): string[] => {
  const t = correctionMessages(locale);
  return differences.map(({ figure, service, signed, now }) => {
    const text = (value: number | null): string => {
      if (value === null) return t('none');
      if (figureUnits[figure] === 'money') return amountText(value, currency, locale);
      return figureUnits[figure] === 'percent' ? `${value} %` : `${value}`;
    };
    const name = service ? `${label(locale, 'service', service)} · ${t(figure)}` : t(figure);
    return t('line', { figure: name, signed: text(signed), now: text(now) });
  });
};

export const standingTitle = (
  { report, differences }: Pick<Standing, 'report' | 'differences'>,
  locale: Locale,
): string => correctionMessages(locale)(isAddedLater(differences) ? 'addedLater' : 'differs', { report });

/** For the downloads of a report that was disproved or corrected. The first line is the heading. */
export const noticeLines = (standing: Standing | undefined, locale: Locale): string[] => {
  if (!standing) return [];
  const { differences, correction, currency } = standing;
  if (!correction && (differences.length === 0 || isAddedLater(differences))) return [];
  const t = correctionMessages(locale);
  return [
    t('notice'),
    ...differenceLines(differences, currency, locale),
    ...(correction
      ? [t(correction.isSigned ? 'corrected' : 'pending', { report: periodText(correction.report, locale) })]
      : []),
  ];
};
