/** The texts of satisfaction surveys that mail, the survey page, the CLI and the console share. */
import { defineMessages } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const surveyMessages = defineMessages(en.texts, zhCN.texts);
export const surveyPages = defineMessages(en.pages, zhCN.pages);
