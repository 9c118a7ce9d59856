import { defineMessages } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const automationMessages = defineMessages(en.texts, zhCN.texts);
export const automationPages = defineMessages(en.pages, zhCN.pages);
