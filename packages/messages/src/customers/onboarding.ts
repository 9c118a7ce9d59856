/** The texts of the customer import and of service plans, for the console and the CLI. */
import { onboarding as en } from '../en/pages/onboarding.ts';
import { defineMessages, type Locale } from '../translate.ts';
import { onboarding as zhCN } from '../zh-CN/pages/onboarding.ts';

export const onboardingMessages = defineMessages(en, zhCN);

export const importedFieldName = (locale: Locale, field: string): string =>
  new Map<string, string>(Object.entries(locale === 'en' ? en : zhCN)).get(`field.${field}`) ?? field;

/** CSV, with the byte order mark that Excel needs to read it as UTF-8. */
export const workbookTemplate = (locale: Locale, now: number): string => {
  const o = onboardingMessages(locale);
  const year = `${new Date(now).getFullYear()}`;
  return `\uFEFF${[o('template.head'), o('template.first', { year }), o('template.second')].join('\r\n')}\r\n`;
};
