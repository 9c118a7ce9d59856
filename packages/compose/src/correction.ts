import { type Difference, figureUnits } from '@perennial/domain/correction/rules';
import { correctionMessages } from '@perennial/messages/correction';
import { label } from '@perennial/messages/labels';
import { amountText } from '@perennial/messages/money';
import type { Locale } from '@perennial/messages/translate';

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
