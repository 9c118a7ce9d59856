/** The language and time zone of the running command, and its messages. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { cli as en } from '@perennial/messages/en/cli/index';
import { localName } from '@perennial/messages/format/name';
import { type LabelGroup, labelOrId } from '@perennial/messages/labels';
import { defineMessages, type Locale, type Translate } from '@perennial/messages/translate';
import { cli as zhCN } from '@perennial/messages/zh-CN/cli/index';

type Reader = { locale: Locale; timeZone: () => string };

const readers = new AsyncLocalStorage<Reader>();

/** Everything that `work` prints, also asynchronously, uses this language and time zone. */
export const withReader = <T>(reader: Reader, work: () => T): T => readers.run(reader, work);

export const locale = (): Locale => readers.getStore()?.locale ?? 'en';

export const timeZone = (): string => readers.getStore()?.timeZone() ?? 'UTC';

const translate = defineMessages(en, zhCN);

export const t: Translate<typeof en> = (code, ...params) => {
  // The formatter loads Intl's data, which is slow, so texts without parameters bypass it.
  if (params.length > 0) return translate(locale())(code, ...params);
  // A newer server may send an enum value that has no text yet. It is the last part of the code.
  return (locale() === 'en' ? en : zhCN)[code] ?? code.slice(code.lastIndexOf('.') + 1);
};

export type MessageCode = keyof typeof en;

/** The name of a state or other enum value. English shows the value itself, because that is what options accept. */
export const named = (group: LabelGroup, id: string | undefined = ''): string =>
  locale() === 'en' ? id : labelOrId(locale(), group, id);

/** Picks from a text that users entered in both languages, either of which may be missing. */
export const inLanguage = (english: string | undefined, chinese: string | undefined): string =>
  localName({ name: english, nameZh: chinese }, locale()) ?? '';

export const bilingual = (text: { en: string; zh: string } | undefined): string =>
  inLanguage(text?.en, text?.zh);
