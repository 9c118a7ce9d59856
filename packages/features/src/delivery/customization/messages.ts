import { defineMessages, type Locale } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';
import type { Agreement } from './rules.ts';

export const customizationPages = defineMessages(en.pages, zhCN.pages);
export const customizationMessages = defineMessages(en.texts, zhCN.texts);

export const agreementText = ({ via, name, by }: Omit<Agreement, 'at'>, locale: Locale): string => {
  const t = customizationMessages(locale);
  return t('agreed', { how: [t(`via.${via}`), name].filter(Boolean).join(' · '), by: by.name });
};
