/** The texts of problems that mail, reports, the CLI and the console share. */
import { defineMessages } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const problemMessages = defineMessages(en.texts, zhCN.texts);
export const problemPages = defineMessages(en.pages, zhCN.pages);
