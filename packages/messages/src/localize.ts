/** Renders errors and findings in the reader's language. */
import { consoleVariants } from './en/console-variants.ts';
import { type LabelGroup, labelOrId } from './labels.ts';
import { catalogue } from './message.ts';
import { joined, type Param, type Text } from './plain.ts';
import { type Catalogue, format, type Locale } from './translate.ts';
import { consoleVariants as chineseVariants } from './zh-CN/console-variants.ts';
import { errors } from './zh-CN/errors/index.ts';
import { findings } from './zh-CN/findings/index.ts';
import { rules } from './zh-CN/rules/index.ts';

/** Where a message is read. The console's variants name its pages instead of commands and API paths. */
export type Surface = 'api' | 'console';

const chinese: Catalogue = { ...errors, ...findings, ...rules };

const templates: Record<Surface, Record<Locale, Catalogue>> = {
  // A message already holds this English.
  api: { 'en': {}, 'zh-CN': chinese },
  console: { 'en': { ...catalogue, ...consoleVariants }, 'zh-CN': { ...chinese, ...chineseVariants } },
};

/** In Chinese, a parameter that is named after a group of labels, such as `{ticketState}`, is shown as its label. */
const shownParam = (name: string, param: Param, locale: Locale, surface: Surface): string | number => {
  if (typeof param === 'number') return param;
  if (typeof param === 'string')
    return locale === 'en' ? param : labelOrId(locale, name as LabelGroup, param);
  if ('message' in param) return localize(param, locale, surface);
  return joined(
    name,
    param.map((one) => String(shownParam(name, one, locale, surface))),
    locale,
  );
};

/** A message stays whole in English if this build does not know its code or was given other parameters for it. */
export const localize = (
  { message, messageCode = '', messageParams = {} }: Text,
  locale: Locale,
  surface: Surface = 'api',
): string => {
  const known = templates[surface][locale];
  const template = Object.hasOwn(known, messageCode) ? known[messageCode] : undefined;
  if (template === undefined) return message;
  const values = Object.entries(messageParams).map(([name, param]) => [
    name,
    shownParam(name, param, locale, surface),
  ]);
  try {
    return format(template, locale, Object.fromEntries(values)).trim();
  } catch {
    return message;
  }
};

/** A copy whose `message` is in the given language. */
export const localized = <T extends Text>(text: T, locale: Locale): T => ({
  ...text,
  message: localize(text, locale),
});
