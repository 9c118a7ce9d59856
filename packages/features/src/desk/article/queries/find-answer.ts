import { isPublic, plainTextOf } from '@perennial/domain/desk/article/rules';
import type { Citation } from '@perennial/domain/desk/chat/rules';
import { answersSurely } from '@perennial/domain/desk/chat/sure';
import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import type { SearchQuery } from '@perennial/store/platform/search/port';
import type { Store } from '../../../store.ts';

type Stores = Pick<Store, 'search' | 'articles'>;

const maxExcerpt = 3_000;

/** A scope that finds the public articles, which are the same for all customers. */
export const asAnyCustomer = ({ tenant, requestId }: Scope): Scope => ({
  tenant,
  requestId,
  customer: '-',
  actor: { id: 'contact', kind: 'customer', role: 'customer' },
});

type PublicArticle = { no: string; title: string; modules: string[]; text: string };

/** The published revision of a public article. Never a draft, even for staff. */
const readPublic = async ({ articles }: Stores, scope: Scope, no: string): Promise<PublicArticle[]> => {
  const article = await articles.get(scope, no);
  if (!article?.published || !isPublic(article)) return [];
  const { title, body, modules } = article.published.content;
  return [
    {
      no,
      title,
      modules,
      text: plainTextOf(body)
        .replace(/\n{2,}/g, '\n')
        .trim(),
    },
  ];
};

/** The articles that search finds for a customer's `scope`, best first, each with the passage that matches. */
export const publicArticles = async (
  store: Stores,
  scope: Scope,
  query: Pick<SearchQuery, 'q' | 'limit'>,
): Promise<(PublicArticle & { passage: string })[]> => {
  const hits = await store.search.query(scope, { ...query, kind: 'article' });
  const found = hits.map(async ({ no, snippet }) =>
    (await readPublic(store, scope, no)).map((article) => ({ ...article, passage: snippet })),
  );
  return (await Promise.all(found)).flat();
};

const quoted = ({ no, title, text }: PublicArticle): Citation => ({
  no,
  title,
  excerpt: shorten(text, maxExcerpt),
});

/** Empty if the article is no longer public. */
export const quoteArticle = async (store: Stores, scope: Scope, no: string): Promise<Citation[]> =>
  (await readPublic(store, scope, no)).map(quoted);

/** The best articles in search's order. The first is quoted if it surely answers the question. */
export const findAnswer = async (
  store: Stores,
  scope: Scope,
  question: string,
  limit = 3,
): Promise<Citation[]> => {
  const [synonyms, found] = await Promise.all([
    store.search.synonyms(scope.tenant),
    publicArticles(store, scope, { q: question, limit }),
  ]);
  return found.map((article, i) =>
    i === 0 && answersSurely(question, article, synonyms)
      ? quoted(article)
      : { no: article.no, title: article.title, passage: article.passage },
  );
};
