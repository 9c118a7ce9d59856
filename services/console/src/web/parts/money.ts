import { amountText } from '@perennial/messages/format/money';
import { useLocale } from '../i18n/hooks.ts';

/** Formats an amount in minor units of its currency. */
export const useMoney = (): ((amount: number, currency: string) => string) => {
  const locale = useLocale();
  return (amount, currency) => amountText(amount, currency, locale);
};
