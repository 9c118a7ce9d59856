import { isPublic, plainTextOf } from '@perennial/domain/article/rules';
import { confidenceOf, keywordsOf, minConfidence } from '@perennial/domain/chat/confidence';
import type { Citation } from '@perennial/domain/chat/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import type { Store } from '@perennial/store/ports';

type Stores = Pick<Store, 'search' | 'articles'>;

const candidates = 8;
const maxExcerpt = 3_000;

/** Markdown as lines that any surface can show. A table's row becomes one line. */
const readable = (body: string): string =>
  plainTextOf(body.replace(/!\[[^\]\n]*\]\([^)\s]*\)/g, ''))
    .replace(/^\| ?(.*?) ?\|$/gm, (_, cells: string) => cells.split(/ ?\| ?/).join(' · '))
    .replace(/\n{2,}/g, '\n')
    .trim();

/** The published revisions of the public articles that search finds, best first. Never a draft, even for staff. */
export const publicArticles = async ({ search, articles }: Stores, scope: Scope, q: string) => {
  const hits = await search.query(scope, { q, kind: 'article', limit: candidates, snippets: false });
  const found = await Promise.all(hits.map(({ no }) => articles.get(scope, no)));
  return found.flatMap((article) => {
    if (!article?.published || !isPublic(article)) return [];
    const { title, body, modules } = article.published.content;
    return [{ no: article.no, title, modules, text: readable(body) }];
  });
};

/** Up to three articles that answer the question; the first with its text. Empty if none does reliably. */
export const findAnswer = async (store: Stores, scope: Scope, question: string): Promise<Citation[]> =>
  (await publicArticles(store, scope, keywordsOf(question)))
    .map((article) => ({ ...article, confidence: confidenceOf(question, article) }))
    .filter(({ confidence }) => confidence >= minConfidence)
    .sort((a, b) => b.confidence - a.confidence)
    .slice(0, 3)
    .map(({ no, title, text }, i) => ({ no, title, ...(i === 0 && { excerpt: shorten(text, maxExcerpt) }) }));
