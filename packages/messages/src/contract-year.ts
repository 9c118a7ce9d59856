/** The texts of contract years that mail, Temporal UI, the CLI and the console share. */
import { contractYear as en } from './en/report/contract-year.ts';
import { type Translate, translator } from './translate.ts';
import { contractYear as zhCN } from './zh-CN/report/contract-year.ts';

export const yearMessages = translator(en, zhCN);

export const inBoth = (textOf: (t: Translate<typeof en>) => string): { zh: string; en: string } => ({
  zh: textOf(yearMessages('zh-CN')),
  en: textOf(yearMessages('en')),
});
