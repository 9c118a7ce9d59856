/** The texts of contract years that mail, Temporal UI, the CLI and the console share. */
import { contractYear as en } from '../en/report/contract-year.ts';
import { defineMessages, type Translate } from '../translate.ts';
import { contractYear as zhCN } from '../zh-CN/report/contract-year.ts';

export const yearMessages = defineMessages(en, zhCN);

type Use = {
  included?: boolean | undefined;
  unit?: string | undefined;
  promised?: number | undefined;
  used: number;
  entered?: number | undefined;
};

export const promisedText = (t: Translate<typeof en>, { included, unit = '', promised }: Use): string => {
  if (included === undefined) return t('notCounted');
  if (!included) return t('excluded');
  return promised === undefined ? t('unlimited') : t('amount', { unit, value: promised });
};

export const usedText = (t: Translate<typeof en>, { unit, used, entered }: Use): string => {
  if (unit === undefined) return '–';
  const amount = t('amount', { unit, value: used });
  return entered ? t('usedWithEntered', { amount, entered }) : amount;
};

export const inBoth = (textOf: (t: Translate<typeof en>) => string): { zh: string; en: string } => ({
  zh: textOf(yearMessages('zh-CN')),
  en: textOf(yearMessages('en')),
});
