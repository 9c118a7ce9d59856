/** What remote sessions and visits write in a ticket's conversation. */
import { defineMessages, type Translate } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export type FieldWorkTranslate = Translate<typeof en.mail>;

export const fieldWorkMessages = defineMessages(en.mail, zhCN.mail);
export const fieldSupportMessages = defineMessages(en.pages, zhCN.pages);
