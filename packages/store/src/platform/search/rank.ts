/** BM25 over the documents that a reader may see. The statistics come from those alone, so the order reveals no others. */
import type { Clause } from '@perennial/domain/platform/search/query';
import { decodeTerm, hashOf } from './postings.ts';
import type { Table } from './table.ts';

/** Above the usual 1.2, so that a word in a title, which counts three times, is worth nearly two in the text. */
const k1 = 2;
const b = 0.75;
/** The share of a question's single characters, by weight, that makes a document a result. */
const minCharacters = 0.15;

export type Searched = {
  table: Table;
  /** Each document's length for this reader; 0 for one that is hidden from the reader, outdated or filtered out. */
  lengths: Int32Array;
  bucket: (hash: number) => Buffer;
};

export type Ranking = {
  /** Keys of the best documents, best first. */
  keys: string[];
  /** The weight of each clause; 0 if no visible document has it. */
  weights: number[];
};

type Options = { publicOnly: boolean; isQuestion: boolean; limit: number; minCoverage: number };

/** Keeps the first `count` postings of `list` that `other` has too, with the lower frequency. Returns their number. */
const intersect = (list: Int32Array, count: number, other: Int32Array, otherCount: number): number => {
  let kept = 0;
  for (let i = 0, j = 0; i < count && j < otherCount;) {
    const mine = list[i] ?? 0;
    const theirs = other[j] ?? 0;
    if (mine >> 8 === theirs >> 8) list[kept++] = Math.min(mine, theirs);
    if (mine >> 8 <= theirs >> 8) i += 1;
    else j += 1;
  }
  return kept;
};

/** `matches` holds the current clause's postings, and `spare` those of its further terms. */
const arraysFor = (size: number) => ({
  matches: new Int32Array(size),
  spare: new Int32Array(size),
  scores: new Float32Array(size),
  /** The weight of the words and bigrams that each document has. */
  covered: new Float32Array(size),
  /** The same for single characters. */
  characters: new Float32Array(size),
  /** The last word that was added to `covered`, from 1. */
  lastWord: new Uint16Array(size),
});

/** New arrays for each query would force a full garbage collection every few queries. Ranking is synchronous, so they can be shared. */
const workingArrays = new WeakMap<Table, ReturnType<typeof arraysFor>>();

const tallyOf = (segment: Searched) => {
  const arrays = workingArrays.get(segment.table) ?? arraysFor(segment.lengths.length);
  workingArrays.set(segment.table, arrays);
  for (const array of [arrays.scores, arrays.covered, arrays.characters, arrays.lastWord]) array.fill(0);
  return { ...segment, ...arrays, count: 0 };
};
type Tally = ReturnType<typeof tallyOf>;

/** Decodes a term's postings of visible documents, each with the one frequency that applies to the reader. */
const readTerm = ({ bucket, lengths }: Tally, hash: number, shift: number, into: Int32Array): number => {
  const count = decodeTerm(bucket(hash), hash, into);
  let kept = 0;
  for (let i = 0; i < count; i += 1) {
    const posting = into[i] ?? 0;
    const frequency = (posting >> shift) & 15;
    if (frequency > 0 && lengths[posting >> 8] !== 0) into[kept++] = (posting & ~255) | frequency;
  }
  return kept;
};

type Scoring = { weight: number; averageLength: number; word: number; wordWeight: number };

const addScores = (
  { matches, count, lengths, scores, covered, characters, lastWord }: Tally,
  { weight, averageLength, word, wordWeight }: Scoring,
): void => {
  const perLength = (k1 * b) / averageLength;
  for (let i = 0; i < count; i += 1) {
    const posting = matches[i] ?? 0;
    const document = posting >> 8;
    const frequency = posting & 255;
    const saturation = frequency + k1 * (1 - b) + perLength * (lengths[document] ?? 0);
    scores[document] = (scores[document] ?? 0) + (weight * frequency * (k1 + 1)) / saturation;
    if (word === 0) characters[document] = (characters[document] ?? 0) + weight;
    if (word === 0 || lastWord[document] === word) continue;
    lastWord[document] = word;
    covered[document] = (covered[document] ?? 0) + wordWeight;
  }
};

type Candidate = { key: string; score: number; openedAt: number };

/** Of equal scores, the newer ticket comes first. */
const compare = (one: Candidate, other: Candidate): number =>
  other.score - one.score || other.openedAt - one.openedAt || (one.key < other.key ? 1 : -1);

/** The weight of the query's words and bigrams, and of its single characters. */
type Totals = { totalWeight: number; characterWeight: number };

const bestOf = (
  tallies: Tally[],
  { totalWeight, characterWeight }: Totals,
  { limit, minCoverage, isQuestion }: Options,
): string[] => {
  let best: Candidate[] = [];
  let threshold = 0;
  const enoughCharacters = isQuestion ? minCharacters * characterWeight : Number.POSITIVE_INFINITY;
  // Newest first, so that of many equal scores the early ones stay.
  for (const { table, scores, covered, characters, lastWord } of tallies.toReversed())
    for (let document = scores.length - 1; document >= 0; document -= 1) {
      if (lastWord[document] === 0 && (characters[document] ?? 0) <= enoughCharacters) continue;
      const coverage = (covered[document] ?? 0) / totalWeight;
      // A long ticket with the whole query beats a short one that repeats a part of it.
      const score = (scores[document] ?? 0) * (1 + 2 * coverage ** 2);
      if (score < threshold || coverage + 1e-6 < minCoverage) continue;
      best.push({ key: table.keys[document] ?? '', score, openedAt: table.openedAt[document] ?? 0 });
      if (best.length < 4 * limit) continue;
      best = best.sort(compare).slice(0, limit);
      threshold = best.at(-1)?.score ?? 0;
    }
  return best
    .sort(compare)
    .slice(0, limit)
    .map(({ key }) => key);
};

export const rank = (
  segments: readonly Searched[],
  clauses: readonly Clause[],
  options: Options,
): Ranking => {
  const tallies = segments.map(tallyOf);
  let documents = 0;
  let totalLength = 0;
  for (const { lengths } of segments)
    for (let i = 0; i < lengths.length; i += 1) {
      totalLength += lengths[i] ?? 0;
      if (lengths[i] !== 0) documents += 1;
    }
  const shift = options.publicOnly ? 0 : 4;
  const words = { word: 0, wordWeight: 0, totalWeight: 0, characterWeight: 0 };
  const weights = clauses.map((clause) => {
    const [first = 0, ...rest] = clause.terms.map(hashOf);
    let found = 0;
    for (const tally of tallies) {
      tally.count = readTerm(tally, first, shift, tally.matches);
      for (const hash of rest)
        if (tally.count > 0)
          tally.count = intersect(
            tally.matches,
            tally.count,
            tally.spare,
            readTerm(tally, hash, shift, tally.spare),
          );
      found += tally.count;
    }
    const idf = Math.log(1 + (documents - found + 0.5) / (found + 0.5));
    const wordWeight = idf * Math.min(1, clause.weight);
    if (!clause.rankOnly && (!clause.variant || words.word === 0))
      Object.assign(words, { word: words.word + 1, wordWeight, totalWeight: words.totalWeight + wordWeight });
    const weight = clause.weight * (clause.alternative ? Math.min(idf, words.wordWeight) : idf);
    if (clause.rankOnly) words.characterWeight += weight;
    const scoring = {
      weight,
      averageLength: totalLength / documents,
      word: clause.rankOnly ? 0 : words.word,
      wordWeight: words.wordWeight,
    };
    for (const tally of tallies) addScores(tally, scoring);
    return found === 0 ? 0 : weight;
  });
  return { keys: bestOf(tallies, words, options), weights };
};
