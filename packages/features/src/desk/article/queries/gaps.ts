/** Questions on a subject that no article covers. They tell authors what to write. */

import { clausesOf, withAlternatives } from '@perennial/domain/platform/search/query';
import { simplify } from '@perennial/domain/platform/search/simplify';
import { matcherOf } from '@perennial/domain/platform/search/snippet';
import { commonWeight } from '@perennial/domain/platform/search/stop-words';
import { synonymsIn } from '@perennial/domain/platform/search/synonyms';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

/** The share of a question that an article must contain if its title has none of it. */
const minCoverage = 0.3;

/** Search nearly always finds something, so having `best` results is not enough. */
export const isGap = async (
  { search }: Pick<Store, 'search'>,
  scope: Scope,
  question: string,
  best: readonly { title: string }[],
): Promise<boolean> => {
  const q = simplify(question);
  const synonyms = await search.synonyms(scope.tenant);
  const words = withAlternatives(clausesOf(q), synonymsIn(q, synonyms)).filter(
    ({ weight }) => weight > commonWeight,
  );
  const matcher = matcherOf(words, [], simplify);
  if (best.some(({ title }) => matcher.test(title, false))) return false;
  return (await search.query(scope, { q, kind: 'article', limit: 1, minCoverage })).length === 0;
};
