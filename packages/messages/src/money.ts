import type { Locale } from './translate.ts';

const formatted = (
  amount: number,
  currency: string,
  locale: Locale,
  currencyDisplay: 'code' | 'narrowSymbol',
): string => {
  const format = new Intl.NumberFormat(locale, { style: 'currency', currency, currencyDisplay });
  return format.format(amount / 10 ** (format.resolvedOptions().maximumFractionDigits ?? 2));
};

/** An amount in minor units, with its currency's code, as in signed statements. */
export const moneyText = (amount: number, currency: string, locale: Locale): string =>
  formatted(amount, currency, locale, 'code');

/** Yuan as `¥120,000.00`. Other currencies keep their code, because several share a symbol. */
export const amountText = (amount: number, currency: string, locale: Locale): string =>
  formatted(amount, currency, locale, currency === 'CNY' ? 'narrowSymbol' : 'code');
