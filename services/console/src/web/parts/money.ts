/** Formats an amount in minor units of its currency. */
import { useLocale } from '../i18n/hooks.ts';

export const useMoney = (): ((amount: number, currency: string) => string) => {
  const locale = useLocale();
  return (amount, currency) => {
    const format = new Intl.NumberFormat(locale === 'zh-CN' ? 'zh-CN' : 'en-GB', {
      style: 'currency',
      currency,
    });
    return format.format(amount / 10 ** (format.resolvedOptions().maximumFractionDigits ?? 2));
  };
};

/** How many minor units a major one has. */
export const minorUnits = (currency = 'CNY'): number =>
  10 **
  (new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions().maximumFractionDigits ?? 2);
