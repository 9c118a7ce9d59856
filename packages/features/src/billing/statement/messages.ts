import { amountText } from '@perennial/messages/format/money';
import { defineMessages, type Locale } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const accountMessages = defineMessages(en.texts, zhCN.texts);

export const priceText = (
  { price, currency }: { price?: number; currency?: string },
  locale: Locale,
): string => {
  const t = accountMessages(locale);
  if (price === undefined || currency === undefined) return t('noPrice');
  return t('enteredPrice', { price: price === 0 ? t('free') : amountText(price, currency, locale) });
};
