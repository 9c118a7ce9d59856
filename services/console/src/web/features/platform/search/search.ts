import { someOf, textIn } from '../../../parts/search.ts';

export type ResultsSearch = { q?: string; kind?: 'ticket' | 'article' };

/** URL search parameters of the results page. */
export const resultsSearch = ({ q, kind }: Record<string, unknown>): ResultsSearch => {
  const [known] = someOf(['ticket', 'article'] as const, kind);
  return { ...textIn({ q }), ...(known === undefined ? {} : { kind: known }) };
};
