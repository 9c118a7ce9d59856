/** A segment's documents, in columns. A posting refers to a document by its position. */
import { simplify } from '@perennial/domain/platform/search/simplify';
import { forEachTerm, numberTerm } from '@perennial/domain/platform/search/terms';
import { type Access, documentKey, type SearchDocument } from './documents.ts';
import { hashOf, maxFrequency, occurrenceList } from './postings.ts';

export type Table = {
  keys: string[];
  states: Access['state'][];
  customers: string[];
  openedAt: number[];
  /** The length of all text, and of the text that customers may read. */
  lengths: number[];
  publicLengths: number[];
};

const titleWeight = 3;

/** Tokenises the documents into a segment. With `only`, it has the postings of just those terms, in one bucket. */
export const invert = (
  documents: readonly SearchDocument[],
  only?: ReadonlySet<number>,
): { table: Table; buckets: Buffer[] } => {
  const table: Table = {
    keys: documents.map(documentKey),
    states: documents.map(({ state }) => state),
    customers: documents.map(({ customer }) => customer),
    openedAt: documents.map(({ openedAt }) => openedAt),
    lengths: [],
    publicLengths: [],
  };
  const occurrences = occurrenceList();
  documents.forEach(({ title, numbers, passages, learned = [] }, position) => {
    const counter = (weight: number, internal: boolean) => (term: string) => {
      const hash = hashOf(term);
      if (!only || only.has(hash))
        occurrences.add(hash, (position << 8) | (weight << 4) | (internal ? 0 : weight));
    };
    for (const no of numbers.map(simplify)) {
      forEachTerm(no, counter(1, false));
      for (const term of [no, no.replace(/^\D+/, '')].map(numberTerm)) counter(maxFrequency, false)(term);
    }
    const lengths = { public: 1 + forEachTerm(simplify(title), counter(titleWeight, false)), internal: 0 };
    for (const { text, internal } of passages)
      lengths[internal ? 'internal' : 'public'] += forEachTerm(simplify(text), counter(1, internal));
    // Without their single characters and their length, so that a much-used article neither matches everything nor loses rank.
    const addLearned = counter(1, false);
    for (const text of learned) forEachTerm(simplify(text), (term) => term.length > 1 && addLearned(term));
    table.lengths.push(lengths.public + lengths.internal);
    table.publicLengths.push(lengths.public);
  });
  return { table, buckets: occurrences.encode(only && 0) };
};

const positionsOf = new WeakMap<Table, Map<string, number>>();
const hiddenBy = new WeakMap<Table, WeakMap<Table, number[]>>();

export const positionIn = (table: Table, key: string): number | undefined => {
  const positions = positionsOf.get(table) ?? new Map(table.keys.map((one, position) => [one, position]));
  positionsOf.set(table, positions);
  return positions.get(key);
};

/** For each table, the positions of the documents that a later table has a newer version of. */
export const outdatedIn = (tables: readonly Table[]): number[][] =>
  tables.map((older, i) => {
    const known = hiddenBy.get(older) ?? new WeakMap<Table, number[]>();
    hiddenBy.set(older, known);
    return tables.slice(i + 1).flatMap((newer) => {
      const positions = known.get(newer) ?? newer.keys.flatMap((key) => positionIn(older, key) ?? []);
      known.set(newer, positions);
      return positions;
    });
  });

/** Joins the tables without their outdated documents. `moved` has each document's new position, or -1. */
export const joinTables = (
  tables: readonly Table[],
  outdated: readonly number[][],
): { table: Table; moved: Int32Array[] } => {
  let next = 0;
  const moved = tables.map(({ keys }, i) => {
    const dropped = new Set(outdated[i]);
    return Int32Array.from(keys, (_, position) => (dropped.has(position) ? -1 : next++));
  });
  const column = <T>(of: (table: Table) => T[]): T[] =>
    tables.flatMap((table, i) => of(table).filter((_, position) => moved[i]?.[position] !== -1));
  const table: Table = {
    keys: column((one) => one.keys),
    states: column((one) => one.states),
    customers: column((one) => one.customers),
    openedAt: column((one) => one.openedAt),
    lengths: column((one) => one.lengths),
    publicLengths: column((one) => one.publicLengths),
  };
  return { table, moved };
};
