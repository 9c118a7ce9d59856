/** The texts of the web console, together with the shared labels. */
import type { catalogue as english } from './en/console/index.ts';
import { defineMessages, type Locale, type Translate } from './translate.ts';

export type ConsoleTranslate = Translate<typeof english>;

/** Loads one language only, to keep the console's first load small. */
export const loadConsoleMessages = async (locale: Locale): Promise<ConsoleTranslate> => {
  const { catalogue } = await (locale === 'en'
    ? import('./en/console/index.ts')
    : import('./zh-CN/console/index.ts'));
  return defineMessages(catalogue as typeof english, catalogue)(locale);
};
