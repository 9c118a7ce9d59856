import { defineMessages, type Locale } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';
import { kindOf } from './rules.ts';

export const capacityPages = defineMessages(en.pages, zhCN.pages);
export const capacityMessages = defineMessages(en.texts, zhCN.texts);

/** `Disk space (data)` for `disk-data`. */
export const resourceText = (locale: Locale, resource: string): string => {
  const own = resource.split('-').slice(1).join('-');
  return capacityMessages(locale)(`item.${kindOf(resource)}`) + (own && ` (${own})`);
};
