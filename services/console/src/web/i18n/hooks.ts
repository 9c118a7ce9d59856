/** Hooks that return texts in the current language. The catalogues are in `@perennial/messages`. */

import { clockNames } from '@perennial/domain/contracts/sla/rules';
import type { ConsoleTranslate } from '@perennial/messages/console';
import type { Catalogue, Locale, Translate as TranslateOf } from '@perennial/messages/translate';
import { useMemo, useSyncExternalStore } from 'react';
import { getLanguage, type Lang, localeOf, onLangChange } from './lang.ts';
import { pseudo } from './pseudo.ts';

const useLang = (): Lang => useSyncExternalStore(onLangChange, getLanguage).lang;

export const useLocale = (): Locale => localeOf(useLang());

/** The `t` of any catalogue. Its identity changes only with the language. */
export const useMessages = <English extends Catalogue>(
  messages: (locale: Locale) => TranslateOf<English>,
): TranslateOf<English> => {
  const lang = useLang();
  return useMemo(() => {
    const t = messages(localeOf(lang));
    return lang === 'pseudo' ? (code, ...params) => pseudo(t(code, ...params)) : t;
  }, [messages, lang]);
};

export type Translate = ConsoleTranslate;

const loadedMessages = (): Translate => getLanguage().t;

export const useT = (): Translate => useMessages(loadedMessages);

/** Picks the current language of a value that the API returns in both. */
export const useLocalized = (): ((text: { zh: string; en: string }) => string) => {
  const lang = useLang();
  return ({ zh, en }) => (lang === 'zh-CN' ? zh : lang === 'en' ? en : pseudo(en));
};

/** A clock that a contract defines itself keeps its own name. */
export const useClockName = (): ((name: string) => string) => {
  const t = useT();
  return (name) => {
    const known = [...clockNames, 'availability' as const].find((one) => one === name);
    return known ? t(`clock.${known}`) : name;
  };
};
