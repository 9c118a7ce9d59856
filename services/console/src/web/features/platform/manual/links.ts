/** Maps the manual's files and relative links to the console's URLs. A page has one name in both languages. */
import type { Locale } from '@perennial/messages/translate';

export const contentsPage = 'README';

export const languageOf = (file: string): Locale => (file.startsWith('zh-CN/') ? 'zh-CN' : 'en');

const pageOf = (file: string): string => file.replace(/^zh-CN\/|\.md$/g, '');

/** `in` overrides the reader's language. */
type Target = { url: string } | { page: string; hash: string; in?: Locale };

export const linksAmong = (fileUrls: ReadonlyMap<string, string>) => {
  const allPages = [...fileUrls.keys()]
    .filter((file) => file.endsWith('.md') && languageOf(file) === 'en')
    .map(pageOf)
    .filter((page) => page !== contentsPage);

  /** A page without a translation is shown in English. */
  const fileOf = (page: string, language: string): string =>
    fileUrls.has(`${language}/${page}.md`) ? `${language}/${page}.md` : `${page}.md`;

  /** Undefined for a file outside the manual, such as source code, which the console does not serve. */
  const targetOf = (from: string, href: string, locale: Locale): Target | undefined => {
    if (/^https?:/.test(href)) return { url: href };
    const resolved = new URL(href, `file:///docs/${from}`);
    const file = resolved.pathname.replace(/^\/docs\//, '');
    const url = fileUrls.get(file);
    if (url === undefined) return undefined;
    if (!file.endsWith('.md')) return { url };
    const page = pageOf(file);
    const hash = decodeURIComponent(resolved.hash.slice(1));
    // An anchor exists in one language only, and a link to the other language is deliberate.
    const needsThisFile = hash !== '' || languageOf(file) !== languageOf(from);
    return { page, hash, ...(needsThisFile && fileOf(page, locale) !== file && { in: languageOf(file) }) };
  };

  return { allPages, fileOf, targetOf };
};
