/** Turns a search text into weighted clauses. It has no operators: every character is literal. */
import { impliedTerms } from './spoken.ts';
import { characterWeights, commonWeight, weightOfWord } from './stop-words.ts';
import { gramsOf, isCode, joiner, numberTerm, stem, tokensOf } from './terms.ts';

export type Clause = {
  /** A document matches if it has all of these index terms. */
  terms: string[];
  weight: number;
  /** Single characters of a longer Chinese word affect the ranking, but make a document a result only of a question. */
  rankOnly?: true;
  /** Another way to match the word of the preceding clause. */
  variant?: true;
  /** A synonym or a name. However rare, it counts for less than the word that was typed. */
  alternative?: true;
  /** A regular expression that finds the match in normalised text. */
  pattern: string;
};

/** The rest of a longer text is ignored. */
const maxCharacters = 2_000;
const maxTerms = 160;
/** The start of a text says what it is about. In a longer one, most spoken forms would match by chance. */
const maxSpoken = 120;
/** A longer text is ranked by its bigrams alone: single characters have the longest posting lists. */
const maxRankOnly = 48;

/** A typed word of two characters gives three clauses, so it still counts about twice as much. */
const impliedWeight = 1.4;

/** A bigram that is half a stop word may still be a term, as 在途 is. */
const hanClauses = (run: string[], weights: number[]): Clause[] =>
  run.flatMap((character, i): Clause[] => {
    const [before = 0, weight = 0] = [weights[i - 1], weights[i]];
    const single = { terms: [character], weight, pattern: character };
    if (run.length === 1) return [single];
    const bigram = `${run[i - 1]}${character}`;
    const ofBigram = i === 0 || before + weight === 0 ? 0 : Math.max(commonWeight, Math.min(before, weight));
    return [
      { terms: [bigram], weight: ofBigram, pattern: bigram },
      { ...single, rankOnly: true },
    ];
  });

/** Overlapping grams that cover the text. Using every other one halves the reads; results are verified anyway. */
const covering = (compact: string): string[] => {
  const grams = gramsOf(compact, Math.min(4, compact.length));
  return grams.filter((_, i) => grams.length <= 8 || i % 2 === 0 || i === grams.length - 1);
};

const wordClause = (word: string): Clause => ({
  terms: [stem(word)],
  weight: 1,
  pattern: `${stem(word)}[a-z]{0,4}`,
});

const latinClauses = (original: string[], alone: boolean): Clause[] => {
  const parts = original.map((part) => part.toLowerCase());
  const compact = parts.join('');
  const pattern = [...compact].join(`${joiner}{0,2}`);
  const variant = (terms: string[], weight: number, found = pattern): Clause => ({
    terms,
    weight,
    pattern: found,
    variant: true,
  });
  const inCodes = compact.length >= 3 ? [variant(covering(compact), 1)] : [];
  if (isCode(compact))
    return [
      ...(inCodes.length > 0 ? [{ terms: covering(compact), weight: 1, pattern }] : []),
      inCodes.length > 0 ? variant([compact], 1) : { terms: [compact], weight: 1, pattern },
      variant([numberTerm(compact)], alone ? 8 : 2),
      // `ORA-01555` also finds `ORA 01555`.
      ...(parts.length > 1 ? [variant(parts.map(stem), 0.5, parts.join(`(?:\\s|${joiner}){0,3}`))] : []),
    ];
  return [
    ...parts.map(wordClause),
    ...(parts.length > 1 ? [variant([stem(compact)], 1)] : []),
    ...(alone ? inCodes.map((clause) => ({ ...clause, weight: 0.3 })) : []),
  ];
};

const tokenClauses = (text: string, words: 'weighted' | 'equal'): Clause[] =>
  tokensOf(text)
    .flatMap((token, _, { length }) => {
      if ('han' in token)
        return hanClauses(
          token.han,
          words === 'equal' ? token.han.map(() => 1) : characterWeights(token.han),
        );
      const factor = words === 'equal' ? 1 : weightOfWord(token.parts.join('-'));
      return latinClauses(token.parts, length === 1).map((one) => ({ ...one, weight: one.weight * factor }));
    })
    .filter(({ weight }) => weight > 0);

/** A question is in the asker's own words, so a text that shares only single characters with it may still answer it. */
export const isQuestion = (text: string): boolean =>
  text.length >= 8 &&
  tokensOf(text.slice(0, maxCharacters)).some(
    (token) => 'han' in token && characterWeights(token.han).includes(0),
  );

const wordsOf = (text: string): Clause[] =>
  tokenClauses(text, 'equal').filter(({ rankOnly, variant }) => !rankOnly && !variant);

/** Matches a whole term. */
const termClause = (term: string, weight: number): Clause => ({
  terms: wordsOf(term).flatMap((word) => word.terms),
  weight,
  pattern: tokensOf(term)
    .flatMap((token) => ('han' in token ? token.han.join('') : token.parts))
    .join('[^\\p{L}]{0,3}'),
});

export const clausesOf = (whole: string): Clause[] => {
  const text = whole.slice(0, maxCharacters);
  const weighted = tokenClauses(text, 'weighted');
  // A query of stop words alone means those words.
  const typed = weighted.length > 0 ? weighted : tokenClauses(text, 'equal');
  // The implied terms come first, so that the limit on a long text does not cut them off.
  const all = [
    ...impliedTerms(text.slice(0, maxSpoken)).map((term) => termClause(term, impliedWeight)),
    ...typed,
  ];
  const long = all.filter((clause) => clause.rankOnly).length > maxRankOnly;
  const unique = new Map<string, Clause>();
  let terms = 0;
  for (const clause of all) {
    const key = clause.terms.join(' ');
    const known = unique.get(key);
    if ((long && clause.rankOnly) || (known && (clause.rankOnly || !known.rankOnly))) continue;
    if (terms >= maxTerms) break;
    terms += clause.terms.length;
    unique.set(key, clause);
  }
  return [...unique.values()];
};

/** `other` may stand for `typed`, which is a part of the query. */
export type Alternative = { typed: string; other: string };

const maxAlternatives = 32;

/** Adds each alternative as a variant of every word that it stands for. */
export const withAlternatives = (
  clauses: readonly Clause[],
  alternatives: readonly Alternative[],
): Clause[] => {
  const added = alternatives.slice(0, maxAlternatives).flatMap(({ typed, other }) => {
    const clause: Clause = { ...termClause(other, 0.7), variant: true, alternative: true };
    return clause.terms.length === 0 ? [] : wordsOf(typed).map((word) => ({ after: word.pattern, clause }));
  });
  return clauses.flatMap((word) => [
    word,
    ...added.filter(({ after }) => !word.variant && after === word.pattern).map(({ clause }) => clause),
  ]);
};
