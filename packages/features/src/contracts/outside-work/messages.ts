import { defineMessages } from '@perennial/messages/translate';
import { texts as en } from './messages/en.ts';
import { texts as zhCN } from './messages/zh-CN.ts';

export const outsideWorkMessages = defineMessages(en, zhCN);
