import { escapeRegExp } from '../../text/escape-regexp.ts';
import type { Alternative } from './query.ts';
import { simplify } from './simplify.ts';
import { normalize } from './terms.ts';

export const foldTerm = (text: string): string => simplify(normalize(text)).toLowerCase();

/** Matches a folded term. A Latin one must be a whole word, or its plural. */
export const termPattern = (term: string): RegExp => {
  const literal = escapeRegExp(term);
  return new RegExp(/^[ -~]+$/.test(term) ? `(?<![a-z\\d])${literal}s?(?![a-z\\d])` : literal, 'gi');
};

/** The synonyms of a text's terms. The longest term wins, so that 反审核 does not bring the synonyms of 审核. */
export const synonymsIn = (text: string, groups: readonly string[][]): Alternative[] => {
  let rest = foldTerm(text);
  const candidates = new Set(groups.flat().filter((term) => rest.includes(term)));
  return [...candidates]
    .sort((a, b) => b.length - a.length)
    .flatMap((typed) => {
      if (!termPattern(typed).test(rest)) return [];
      rest = rest.replace(termPattern(typed), ' ');
      const others = new Set(groups.filter((terms) => terms.includes(typed)).flat());
      return [...others].filter((other) => other !== typed).map((other) => ({ typed, other }));
    });
};
