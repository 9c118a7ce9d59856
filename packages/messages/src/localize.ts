/** Renders errors and findings in the reader's language. */
import { type LabelGroup, labelOrId } from './labels.ts';
import { joined, type Param, type Text } from './plain.ts';
import { type Catalogue, format, type Locale } from './translate.ts';
import { errors } from './zh-CN/errors/index.ts';
import { findings } from './zh-CN/findings/index.ts';
import { rules } from './zh-CN/rules/index.ts';

const chinese: Catalogue = { ...errors, ...findings, ...rules };

/** A parameter that is named after a group of labels, such as `{ticketState}`, is shown as its label. */
const inChinese = (name: string, param: Param): string | number => {
  if (typeof param === 'number') return param;
  if (typeof param === 'string') return labelOrId('zh-CN', name as LabelGroup, param);
  if ('message' in param) return localize(param, 'zh-CN');
  return joined(
    param.map((one) => String(inChinese(name, one))),
    'zh-CN',
  );
};

/** A message stays whole in English if this build does not know its code or was given other parameters for it. */
export const localize = ({ message, messageCode = '', messageParams = {} }: Text, locale: Locale): string => {
  const template = locale !== 'en' && Object.hasOwn(chinese, messageCode) ? chinese[messageCode] : undefined;
  if (template === undefined) return message;
  const values = Object.entries(messageParams).map(([name, param]) => [name, inChinese(name, param)]);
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

/** Adds `zh`, the released field in which import faults carry their Chinese text. */
export const withZh = <T extends Text>(text: T): T & { zh: string } => ({
  ...text,
  zh: localize(text, 'zh-CN'),
});
