/** The texts of annual reviews that the report, mail, the CLI and the console share. */

import { amountText } from '@perennial/messages/format/money';
import { defineMessages, type Locale } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const annualMessages = defineMessages(en.texts, zhCN.texts);
export const annualReviewPages = defineMessages(en.pages, zhCN.pages);

type Dates = { from: string; to: string };
type Report = {
  contract: { customer: string };
  names: Record<string, { zh: string; en: string }>;
  currency: string;
  year: Dates;
  renewal: Dates & { options: { name?: string | undefined; fee?: number | undefined }[] };
};

/** The parameters of a review's statements and mail. `option` counts from 1. */
export const annualWords = (
  { contract, names, currency, year, renewal }: Report,
  locale: Locale,
  option = 1,
) => {
  const t = annualMessages(locale);
  const { name = t('option.keep'), fee } = renewal.options[option - 1] ?? {};
  return {
    customer: names[`customer/${contract.customer}`]?.[locale === 'en' ? 'en' : 'zh'] ?? contract.customer,
    year: t('dates', year),
    term: t('dates', renewal),
    option: name,
    fee: fee === undefined ? t('noFee') : amountText(fee, currency, locale),
  };
};
