/** The language of the console. The choice is stored in a cookie that the sign-in pages also read. */
import { type ConsoleTranslate, loadConsoleMessages } from '@perennial/messages/console';
import { type Locale, locales } from '@perennial/messages/translate';

/** `pseudo` is accented, longer English that reveals untranslated text and layouts that break. */
export type Lang = Locale | 'pseudo';

const isLang = (text: unknown): text is Lang => [...locales, 'pseudo'].some((lang) => lang === text);

export const localeOf = (lang: Lang): Locale => (lang === 'zh-CN' ? lang : 'en');

const cookie = 'perennial_lang';

export const preferredLang = (): Lang => {
  const requested = new URLSearchParams(location.search).get('lang');
  const stored = document.cookie
    .split('; ')
    .find((one) => one.startsWith(`${cookie}=`))
    ?.slice(cookie.length + 1);
  return [requested, stored].find(isLang) ?? (navigator.language.startsWith('zh') ? 'zh-CN' : 'en');
};

type Language = { lang: Lang; t: ConsoleTranslate };

// Not React state, because requests read it too.
let current: Language | undefined;
const listeners = new Set<() => void>();

export const getLanguage = (): Language => {
  if (!current) throw new Error('Call loadLang before rendering the console.');
  return current;
};

export const loadLang = async (lang: Lang): Promise<void> => {
  current = { lang, t: await loadConsoleMessages(localeOf(lang)) };
  document.documentElement.lang = localeOf(lang);
  for (const listener of listeners) listener();
};

export const chooseLang = (lang: Lang): Promise<void> => {
  // biome-ignore lint/suspicious/noDocumentCookie: some supported browsers lack the Cookie Store API
  document.cookie = `${cookie}=${lang}; Path=/; Max-Age=31536000; SameSite=Lax`;
  return loadLang(lang);
};

export const onLangChange = (listener: () => void): (() => void) => {
  listeners.add(listener);
  return () => listeners.delete(listener);
};

/** Makes the services answer in the console's language rather than the browser's, and in the console's wording. */
export const languageHeader = (): Record<string, string> => ({
  'Accept-Language': `${localeOf(getLanguage().lang)}-x-console`,
});
