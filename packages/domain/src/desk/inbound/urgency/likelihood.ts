/** A logistic regression over words and their roles. It recognises the reports that never name the outage. */
import { type Clause, words } from './clauses.ts';
import { verdictOf } from './grammar.ts';

export type Weights = ReadonlyMap<string, number>;

const pairsOf = (items: readonly string[], joint: string): string[] =>
  items.flatMap((first, at) => items.slice(at + 1).map((second) => `${first}${joint}${second}`));

export const featuresOf = (plain: string, clauses: readonly Clause[]): string[] => {
  const tokens = Array.from(words.segment(plain))
    .filter(({ isWordLike }) => isWordLike)
    .map(({ segment }) => segment.replace(/(?<=[a-z]{3})(?:ing|ed|s)$/, ''));
  const found = [...new Set(clauses.flatMap((clause) => [...clause]))].sort();
  const features = [
    '#bias',
    `#${verdictOf(clauses)}`,
    ...found.map((role) => `#${role}`),
    ...pairsOf(found, '&'),
    ...clauses.flatMap((clause) => pairsOf([...clause], '+')),
    ...tokens,
    ...tokens.slice(1).map((token, at) => `${tokens[at]} ${token}`),
    // The dictionary does not know slang, and splits it in changing ways.
    ...(plain.match(/\p{sc=Han}/gu) ?? []),
  ];
  return [...new Set(features)];
};

/** Each word of a short message counts for more. */
export const scaleOf = (features: readonly string[]): number => 1 / Math.sqrt(features.length);

/** From 0 to 1. */
export const likelihoodOf = (features: readonly string[], weights: Weights): number => {
  const sum = features.reduce((total, feature) => total + (weights.get(feature) ?? 0), 0);
  return 1 / (1 + Math.exp(-sum * scaleOf(features)));
};
