/** Hooks that return texts in the current language. The catalogues are in `@perennial/messages`. */
import { consoleMessages } from '@perennial/messages/console';
import { type LabelGroup, labelOrId } from '@perennial/messages/labels';
import type { Catalogue, Locale, Translate as TranslateOf } from '@perennial/messages/translate';
import { useMemo, useSyncExternalStore } from 'react';
import { getLang, type Lang, localeOf, onLangChange } from './lang.ts';
import { pseudo } from './pseudo.ts';

const useLang = (): Lang => useSyncExternalStore(onLangChange, getLang);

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

export type Translate = ReturnType<typeof consoleMessages>;

export const useT = (): Translate => useMessages(consoleMessages);

/** Picks the current language of a value that the API returns in both. */
export const useLocalized = (): ((text: { zh: string; en: string }) => string) => {
  const lang = useLang();
  return ({ zh, en }) => (lang === 'zh-CN' ? zh : lang === 'en' ? en : pseudo(en));
};

/** For open sets of ids: one without a label is returned unchanged. */
export const useLabelOrId = (group: LabelGroup): ((id: string) => string) => {
  const localized = useLocalized();
  return (id) => localized({ zh: labelOrId('zh-CN', group, id), en: labelOrId('en', group, id) });
};

export const useClockName = (): ((name: string) => string) => useLabelOrId('clock');
