/** The frame around every view: language, headings, and where the keyboard goes. */

import { el } from './dom.ts';
import { explain } from './faults.ts';
import { Problem } from './http.ts';
import { type Code, type Lang, messages } from './messages.ts';
import { vendor } from './vendor.ts';

/** Draws itself anew whenever the language changes. `toRead`: the keyboard begins at the heading, not at the first field. */
export type View = () => { title: string; body: readonly (Node | undefined)[]; toRead?: boolean };

let current: View | undefined;

export const lang = (): Lang => (document.documentElement.lang === 'en' ? 'en' : 'zh-CN');
export const t = (code: Code): string => messages[lang()][code];

/** An id without a label is returned unchanged. */
export const label = (group: 'role' | 'meaning' | 'approvalState', id: string): string => {
  const labels: Readonly<Record<string, string>> = messages[lang()];
  return labels[`${group}.${id}`] ?? id;
};

const switchLanguage = (): void => {
  document.documentElement.lang = lang() === 'en' ? 'zh-CN' : 'en';
  // A year; the server writes the first page in it.
  // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API is missing in browsers that people use
  document.cookie = `perennial_lang=${lang()}; Path=/; Max-Age=31536000; SameSite=Lax`;
  if (current) show(current);
};

export const show = (view: View): void => {
  current = view;
  const { title, body, toRead = false } = view();
  const { name = t('product'), hotline } = vendor();
  document.title = `${title} · ${name}`;
  const button = el(
    'button',
    { type: 'button', class: 'plain', title: t('switchLanguage') },
    t('otherLanguage'),
  );
  button.addEventListener('click', switchLanguage);
  const heading = el('h1', { tabindex: '-1' }, title);
  const main = el('main', {}, heading, ...body);
  document.body.replaceChildren(el('header', {}, el('span', {}, name), button), main);
  if (hotline) {
    const number = el('a', { href: `tel:${hotline.replaceAll(/[^+\d]/g, '')}` }, hotline);
    document.body.append(el('footer', {}, t('hotline'), ' ', number));
  }
  const first = main.querySelector<HTMLElement>('input:not([type=radio])');
  (toRead ? heading : (first ?? heading)).focus();
};

export const errorText = (e: unknown): string => {
  if (e instanceof Problem) return explain(lang(), e);
  return t('failed');
};

export const consoleUrl = (): string =>
  document.querySelector<HTMLMetaElement>('meta[name=console-url]')?.content ?? '/';

/** Only to pages of this site or of the console. */
export const goTo = (wanted: string | null): void => {
  const url = new URL(wanted ?? '/sign-in', location.origin);
  const origins = [location.origin, new URL(consoleUrl(), location.origin).origin];
  location.assign(origins.includes(url.origin) ? url.href : '/sign-in');
};

export const consoleLink = (): HTMLElement =>
  el('p', {}, el('a', { href: consoleUrl(), class: 'button' }, t('toConsole')));
