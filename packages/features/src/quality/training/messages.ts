/** The texts of controlled documents and training that mail, printed documents, the CLI and the console share. */
import { defineMessages, type Translate as TranslateOf } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export type Translate = TranslateOf<typeof en.texts>;

export const trainingMessages = defineMessages(en.texts, zhCN.texts);
export const trainingPages = defineMessages(en.pages, zhCN.pages);

export const both = (textOf: (t: Translate) => string): { zh: string; en: string } => ({
  zh: textOf(trainingMessages('zh-CN')),
  en: textOf(trainingMessages('en')),
});
