/** Finds a query's matches in a text, for snippets and highlighting. */
import type { Clause } from './query.ts';
import { normalize } from './terms.ts';

/** Offsets in UTF-16 code units, half-open. */
export type Range = { from: number; to: number };
type Hit = Range & { clause: number };

const snippetLength = 120;
/** Characters before the match. Few, so that the match is visible where only one line fits. */
const lead = 14;
const maxHitsPerClause = 40;
const maxSnippetClauses = 24;

/** Normalises the characters that keep their length, so that offsets are those of the original. */
const foldInPlace = (text: string): string =>
  text.replace(/[^ -~\u4e00-\u9fff]/gu, (character) => {
    const folded = character.normalize('NFKC');
    return folded.length === character.length ? folded : character;
  });

export type Matcher = {
  /** Whether the text really has a match. The index can only tell that it has the hashes of a match's terms. */
  test: (text: string, byCharacter: boolean) => boolean;
  /** The matched ranges, sorted and merged. */
  ranges: (text: string) => Range[];
  /** The passage with the most of the query in it, on one line; without any match, the start of the first text. */
  snippet: (texts: readonly string[]) => string;
};

const isLowSurrogate = (text: string, at: number): boolean => (text.charCodeAt(at) & 0xfc00) === 0xdc00;

/** One line of about `snippetLength` characters around a range of the text. */
export const excerpt = (text: string, hitAt: number, hitEnd: number): string => {
  let from = hitAt < 2 * lead ? 0 : hitAt - lead;
  // Starts after a space rather than inside a word.
  const space = from === 0 ? -1 : text.slice(from, Math.min(hitAt, from + 12)).indexOf(' ');
  from += space + 1;
  if (isLowSurrogate(text, from)) from += 1;
  let to = Math.max(from + snippetLength, hitEnd);
  if (isLowSurrogate(text, to)) to += 1;
  const line = text
    .slice(from, to)
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
  return `${from > 0 ? '…' : ''}${line}${to < text.length ? '…' : ''}`;
};

/**
 * `weights`: the importance of each clause, which decides between passages; 0 for one that no document has.
 * `fold` is what was applied to the query, and must keep offsets.
 */
export const matcherOf = (
  clauses: readonly Clause[],
  weights: readonly number[] = [],
  fold = (text: string): string => text,
): Matcher => {
  const all = clauses
    .map(({ pattern, rankOnly }, clause) => ({
      clause,
      rankOnly,
      weight: weights[clause] ?? 1,
      expression: new RegExp(pattern, 'giu'),
    }))
    .filter(({ weight }) => weight > 0)
    .sort((a, b) => b.weight - a.weight);
  const words = all.filter(({ rankOnly }) => !rankOnly);
  const patterns = weights.length === 0 ? words : words.slice(0, maxSnippetClauses);
  const hitsIn = (text: string): Hit[] => {
    const folded = fold(foldInPlace(text));
    const hits: Hit[] = [];
    for (const { clause, expression } of patterns) {
      let count = 0;
      for (const { index: from, 0: found } of folded.matchAll(expression)) {
        // "on" is not highlighted inside "transaction", but "pointer" is in "NullPointer".
        if (from > 0 && /^[a-z]{2}[a-z]*$/.test(folded.charAt(from - 1).toLowerCase() + found)) continue;
        hits.push({ from, to: from + found.length, clause });
        count += 1;
        if (count === maxHitsPerClause) break;
      }
    }
    return hits.sort((a, b) => a.from - b.from);
  };
  return {
    test: (text, byCharacter) => {
      const normal = fold(normalize(text));
      return (byCharacter ? all : words).some(({ expression }) => normal.search(expression) >= 0);
    },
    ranges: (text) => {
      const merged: Range[] = [];
      for (const { from, to } of hitsIn(text)) {
        const last = merged.at(-1);
        if (last && from <= last.to) last.to = Math.max(last.to, to);
        else merged.push({ from, to });
      }
      return merged;
    },
    snippet: (texts) => {
      let best = { score: 0, text: texts[0] ?? '', from: 0, to: 0 };
      for (const text of texts) {
        const hits = hitsIn(text);
        hits.forEach(({ from, to }, first) => {
          const seen = new Set<number>();
          for (let i = first, hit = hits[i]; hit && hit.from < from + snippetLength - lead; hit = hits[++i])
            seen.add(hit.clause);
          const score = [...seen].reduce((sum, clause) => sum + (weights[clause] ?? 1), 0);
          if (score > best.score) best = { score, text, from, to };
        });
      }
      return excerpt(best.text, best.from, best.to);
    },
  };
};
