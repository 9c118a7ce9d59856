/** Formats amounts, which are whole numbers of a currency's minor unit. */
import type { Locale } from '../translate.ts';

/** 2 for yuan, 0 for yen. */
export const currencyDigits = (currency: string): number =>
  new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions().maximumFractionDigits ?? 2;

/** How many minor units a major one has. */
export const minorUnits = (currency = 'CNY'): number => 10 ** currencyDigits(currency);

const formatted = (
  amount: number,
  currency: string,
  locale: Locale,
  currencyDisplay: 'code' | 'narrowSymbol',
): string =>
  new Intl.NumberFormat(locale, { style: 'currency', currency, currencyDisplay }).format(
    amount / minorUnits(currency),
  );

/** Yuan as `¥120,000.00`. Other currencies keep their code, because several share a symbol. */
export const amountText = (amount: number, currency: string, locale: Locale): string =>
  formatted(amount, currency, locale, currency === 'CNY' ? 'narrowSymbol' : 'code');

/** `CNY 120,000.00`. Only for the statements that people sign, whose text must not change. */
export const signedAmountText = (amount: number, currency: string, locale: Locale): string =>
  formatted(amount, currency, locale, 'code');
