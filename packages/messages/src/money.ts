import type { Locale } from './translate.ts';

/** An amount in minor units, with its currency's code. */
export const moneyText = (amount: number, currency: string, locale: Locale): string => {
  const format = new Intl.NumberFormat(locale, { style: 'currency', currency, currencyDisplay: 'code' });
  return format.format(amount / 10 ** (format.resolvedOptions().maximumFractionDigits ?? 2));
};
