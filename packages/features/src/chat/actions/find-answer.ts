import { isPublic, plainTextOf } from '@perennial/domain/article/rules';
import { confidenceOf, keywordsOf, minToOffer, minToQuote } from '@perennial/domain/chat/confidence';
import type { Citation } from '@perennial/domain/chat/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { synonymsIn } from '@perennial/domain/search/synonyms';
import { shorten } from '@perennial/domain/text/rules';
import type { Store } from '../../store.ts';

type Stores = Pick<Store, 'search' | 'articles'>;

const candidates = 8;
const maxExcerpt = 3_000;

/** Markdown as lines that any surface can show. A table's row becomes one line. */
const readable = (body: string): string =>
  plainTextOf(body.replace(/!\[[^\]\n]*\]\([^)\s]*\)/g, ''))
    .replace(/^\| ?(.*?) ?\|$/gm, (_, cells: string) => cells.split(/ ?\| ?/).join(' · '))
    .replace(/\n{2,}/g, '\n')
    .trim();

type PublicArticle = { no: string; title: string; modules: string[]; text: string };

/** The published revision of a public article. Never a draft, even for staff. */
const readPublic = async ({ articles }: Stores, scope: Scope, no: string): Promise<PublicArticle[]> => {
  const article = await articles.get(scope, no);
  if (!article?.published || !isPublic(article)) return [];
  const { title, body, modules } = article.published.content;
  return [{ no, title, modules, text: readable(body) }];
};

/** The public articles that search finds, best first. */
export const publicArticles = async (store: Stores, scope: Scope, q: string): Promise<PublicArticle[]> => {
  const hits = await store.search.query(scope, { q, kind: 'article', limit: candidates, snippets: false });
  return (await Promise.all(hits.map(({ no }) => readPublic(store, scope, no)))).flat();
};

const quoted = ({ no, title, text }: PublicArticle): Citation => ({
  no,
  title,
  excerpt: shorten(text, maxExcerpt),
});

/** Empty if the article is no longer public. */
export const quoteArticle = async (store: Stores, scope: Scope, no: string): Promise<Citation[]> =>
  (await readPublic(store, scope, no)).map(quoted);

/** Up to three articles. The first has its text if it answers the question reliably; otherwise they are only related. */
export const findAnswer = async (store: Stores, scope: Scope, question: string): Promise<Citation[]> => {
  const synonyms = await store.search.synonyms(scope.tenant);
  // A term such as "log in" would lose a part as a filler word.
  const terms = new Set(synonymsIn(question, synonyms).map(({ typed }) => typed));
  const related = (await publicArticles(store, scope, [keywordsOf(question), ...terms].join(' ')))
    .map((article) => ({ ...article, confidence: confidenceOf(question, article, synonyms) }))
    .filter(({ confidence }) => confidence >= minToOffer)
    .sort((a, b) => b.confidence - a.confidence)
    .slice(0, 3);
  const [best, ...others] = related.filter(({ confidence }) => confidence >= minToQuote);
  const titles = (best ? others : related).map(({ no, title }) => ({ no, title }));
  return best ? [quoted(best), ...titles] : titles;
};
