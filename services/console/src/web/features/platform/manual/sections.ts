/** Splits pages at their headings, and searches the sections. */

type Section = { page: string; title: string; heading: string; anchor: string; text: string };

/** The same anchors as on GitHub, so that one link works in both places. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

const plainText = (markdown: string): string =>
  markdown
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/```\w*|`|\*\*|-{3,}/g, '')
    .replace(/[\s|]+/g, ' ')
    .trim();

export const sectionsOf = (page: string, markdown: string): Section[] => {
  // Code blocks are matched only to skip them: a shell comment looks like a heading.
  const headings = [...markdown.matchAll(/^ *```[\s\S]*?^ *```$|^#+ (.*)$/gm)].filter(([, name]) => name);
  const title = plainText(headings[0]?.[1] ?? page);
  return headings.map((match, i) => {
    const heading = plainText(match[1] ?? '');
    const text = plainText(markdown.slice(match.index + match[0].length, headings[i + 1]?.index));
    return { page, title, heading, anchor: anchorOf(heading), text };
  });
};

/** 回滚 and 回退 both mean rollback. */
const fold = (text: string): string => text.normalize('NFKC').toLowerCase().replaceAll('回滚', '回退');

/** People type questions, whose question words the answer does not have. */
const questionWords =
  /怎么办|怎么样|怎么|怎样|如何|为什么|什么是|是什么|在哪里?|[吗呢]|\bhow (do i|can i|to)\b|\bwhat is\b/g;

/** Chinese has no spaces, so a query such as 恢复备份 is split by the browser's dictionary. */
const wordsOf = (query: string): string[] =>
  [...new Intl.Segmenter('zh', { granularity: 'word' }).segment(fold(query).replace(questionWords, ' '))]
    .filter(({ isWordLike }) => isWordLike)
    .map(({ segment }) => segment);

const scoreOf = ({ title, heading, text }: Section, term: string): number =>
  (fold(heading).includes(term) ? 8 : 0) +
  (fold(title).includes(term) ? 3 : 0) +
  Math.min(3, fold(text).split(term).length - 1);

const excerptOf = (text: string, terms: readonly string[]): string => {
  const at = terms.map((term) => fold(text).indexOf(term)).find((index) => index >= 0) ?? 0;
  const start = Math.max(0, at - 30);
  return `${start > 0 ? '…' : ''}${text.slice(start, start + 300)}`;
};

const maxResults = 30;

/** Returns excerpts of the sections that contain every word. Headings and the exact phrase rank first. */
export const searchSections = (sections: readonly Section[], query: string): Section[] => {
  const words = wordsOf(query);
  if (words.length === 0) return [];
  const phrase = fold(query.trim());
  return sections
    .filter((section) => words.every((word) => scoreOf(section, word) > 0))
    .map((section) => ({
      section,
      score: words.reduce((sum, word) => sum + scoreOf(section, word), 10 * scoreOf(section, phrase)),
    }))
    .sort((a, b) => b.score - a.score)
    .slice(0, maxResults)
    .map(({ section }) => ({ ...section, text: excerptOf(section.text, [phrase, ...words]) }));
};
