import { defineMessages } from '@perennial/messages/translate';
import { setup as en } from './messages/en.ts';
import { setup as zhCN } from './messages/zh-CN.ts';

export const upgradeSetupMessages = defineMessages(en, zhCN);
