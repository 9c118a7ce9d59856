import { defineMessages } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const outageMessages = defineMessages(en.texts, zhCN.texts);
export const monitorPages = defineMessages(en.pages, zhCN.pages);
