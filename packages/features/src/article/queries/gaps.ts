/** Questions on a subject that no article covers. They tell authors what to write. */
import type { Scope } from '@perennial/domain/scope/rules';
import { clausesOf, withAlternatives } from '@perennial/domain/search/query';
import { simplify } from '@perennial/domain/search/simplify';
import { matcherOf } from '@perennial/domain/search/snippet';
import { commonWeight } from '@perennial/domain/search/stop-words';
import { synonymsIn } from '@perennial/domain/search/synonyms';
import type { SearchMiss } from '@perennial/store/article/search-misses';
import type { Store } from '../../store.ts';
import { asAnyCustomer } from './find-answer.ts';

/** The share of a question that an article must contain if its title has none of it. */
const minCoverage = 0.3;
const maxListed = 100;

/** Search nearly always finds something, so a result is not enough. */
export const isGap = async (
  { search }: Pick<Store, 'search'>,
  scope: Scope,
  question: string,
): Promise<boolean> => {
  const q = simplify(question);
  const [synonyms, best] = await Promise.all([
    search.synonyms(scope.tenant),
    search.query(scope, { q, kind: 'article', limit: 3 }),
  ]);
  const words = withAlternatives(clausesOf(q), synonymsIn(q, synonyms)).filter(
    ({ weight }) => weight > commonWeight,
  );
  const matcher = matcherOf(words, [], simplify);
  if (best.some(({ title }) => matcher.test(title, false))) return false;
  return (await search.query(scope, { q, kind: 'article', limit: 1, minCoverage })).length === 0;
};

/** Without the searches that an article has covered since. Those of customers need a public one. */
export const openGaps = async (
  store: Pick<Store, 'search' | 'searchMisses'>,
  scope: Scope,
): Promise<SearchMiss[]> => {
  const misses = await store.searchMisses.list(scope, maxListed);
  const isOpen = await Promise.all(
    misses.map(({ query, byCustomers }) =>
      isGap(store, byCustomers > 0 ? asAnyCustomer(scope) : scope, query),
    ),
  );
  return misses.filter((_, i) => isOpen[i]);
};
