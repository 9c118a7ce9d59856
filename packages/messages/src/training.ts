/** The texts of controlled documents and training that mail, printed documents, the CLI and the console share. */
import { training as en } from './en/report/training.ts';
import { type Translate as TranslateOf, translator } from './translate.ts';
import { training as zhCN } from './zh-CN/report/training.ts';

export type Translate = TranslateOf<typeof en>;

export const trainingMessages = translator(en, zhCN);

export const both = (textOf: (t: Translate) => string): { zh: string; en: string } => ({
  zh: textOf(trainingMessages('zh-CN')),
  en: textOf(trainingMessages('en')),
});
