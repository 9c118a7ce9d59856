/** An opening position in words, for reports, the console and the CLI. */
import type { Opening } from '@perennial/domain/contracts/opening/rules';
import { openingMessages } from '@perennial/messages/contracts/opening';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { amountText } from '@perennial/messages/format/money';
import { label } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';

type Fact = [label: string, text: string];

export const entryFacts = (
  { used, delivered }: Pick<Opening, 'used' | 'delivered'>,
  locale: Locale,
): Fact[] => {
  const [t, y] = [openingMessages(locale), yearMessages(locale)];
  const fact = (name: string, lines: { what: string; date: string }[]): Fact[] =>
    lines.length === 0
      ? []
      : [[name, lines.map((line) => t('dated', line)).join(locale === 'en' ? '; ' : '；')]];
  return [
    ...fact(
      t('used'),
      used.map(({ service, unit, amount, on }) => ({
        what: `${label(locale, 'service', service)} ${y('amount', { unit, value: amount })}`,
        date: on,
      })),
    ),
    ...fact(
      t('delivered'),
      delivered.map(({ kind, on, site }) => ({
        what: [y(`kind.${kind}`), site].filter(Boolean).join(' '),
        date: on,
      })),
    ),
  ];
};

export const openingFacts = (
  opening: Omit<Opening, 'customer' | 'rev'> & { recordsFrom: string; currency: string },
  locale: Locale,
): Fact[] => {
  const t = openingMessages(locale);
  const { recordsFrom, currency, moneyOn: date = '' } = opening;
  const money = (['paid', 'balance', 'discount', 'invoiced'] as const).flatMap((name): Fact[] => {
    const amount = opening[name];
    return amount === undefined
      ? []
      : [[t(name), t('dated', { what: amountText(amount, currency, locale), date })]];
  });
  return [[t('recordsFrom'), recordsFrom], ...money, ...entryFacts(opening, locale)];
};
