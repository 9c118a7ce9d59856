/** Formats messages by code. A catalogue maps codes to ICU MessageFormat strings, one file per area and language. */
import type { GetICUArgs } from '@schummar/icu-type-parser';
import { IntlMessageFormat } from 'intl-messageformat';

export const locales = ['zh-CN', 'en'] as const;
export type Locale = (typeof locales)[number];

/** The language of a person or customer. Chinese if the record is missing or names none. */
export const readerLocale = (reader: { locale?: Locale | undefined } | null | undefined): Locale =>
  reader?.locale ?? 'zh-CN';

/** Picks one side of a text that users write in both languages, such as a step's title. */
export const inLocale = ({ zh, en }: { zh: string; en: string }, locale: Locale): string =>
  locale === 'en' ? en : zh;

export type Catalogue = Readonly<Record<string, string>>;

/** The catalogue of another language. A missing or extra code is a compile error. */
export type Translation<English extends Catalogue> = { readonly [Code in keyof English]: string };

export type Params = Readonly<Record<string, string | number>>;

/** The parameters that an ICU string names. */
export type ParamsOf<Text extends string> = GetICUArgs<
  Text,
  { ICUArgument: string | number; ICUNumberArgument: number; ICUDateArgument: number }
>;

/** For a union of messages, the parameters of all of them. */
type ParamsOfAll<Text extends string> = (
  Text extends string
    ? (params: ParamsOf<Text>) => void
    : never
) extends (params: infer All) => void
  ? All
  : never;

export type Translate<English extends Catalogue> = <Code extends keyof English & string>(
  code: Code,
  ...params: keyof ParamsOfAll<English[Code]> extends never ? [] : [ParamsOfAll<English[Code]>]
) => string;

const compiled = new Map<string, IntlMessageFormat>();

export const format = (text: string, locale: Locale, params?: Params): string => {
  const key = `${locale}:${text}`;
  // Without `ignoreTag`, `--site <id>` would be read as markup.
  const message = compiled.get(key) ?? new IntlMessageFormat(text, locale, undefined, { ignoreTag: true });
  compiled.set(key, message);
  return String(message.format(params));
};

/** Returns a function that gives the `t(code, params)` of a locale. */
export const defineMessages =
  <const English extends Catalogue>(en: English, zhCN: Translation<English>) =>
  (locale: Locale): Translate<English> =>
  (code, ...[params]) =>
    format((locale === 'en' ? en : zhCN)[code] ?? code, locale, params as Params | undefined);

/** For a text that is stored once and read in either language, such as a ticket's. */
export const inBothLanguages = <T>(
  messages: (locale: Locale) => T,
  separator: string,
  textOf: (t: T, locale: Locale) => string,
): string => [...new Set(locales.map((locale) => textOf(messages(locale), locale)))].join(separator);
