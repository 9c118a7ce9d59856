import { type ArchiveIndexRow, bytesOf, type Column, columnOf, pageSize, type Words, wordAt } from './row.ts';

/** A condition on one word of a ticket; where the ticket has none, it does not hold. */
export type Test = {
  of: Column;
  holds: (word: string) => boolean;
  /** All the words for which it holds, if they are known. */
  words?: readonly string[];
};

/** Openings in [from, to), epoch ms. */
export type Opened = { from: number; to: number };

/** That the word is one of these; no condition without them. */
export const among = (of: Column, wanted: readonly string[] | undefined): Test[] =>
  wanted === undefined ? [] : [{ of, words: wanted, holds: (word) => wanted.includes(word) }];

export const equal = (of: Column, wanted: string | undefined): Test[] =>
  wanted === undefined ? [] : [{ of, words: [wanted], holds: (word) => word === wanted }];

export const isWithin = (at: number, opened: Opened | undefined): boolean =>
  opened === undefined || (opened.from <= at && at < opened.to);

export const meets = (words: Words, tests: readonly Test[]): boolean =>
  tests.every(({ of, holds }) => {
    const word = words[of];
    return word !== undefined && holds(word);
  });

/**
 * Places of a page, ascending, whose tickets meet every condition. A word is tried once, not for each ticket.
 * `since`: those whose story had ended by then are left out.
 */
export const placesOf = (
  row: ArchiveIndexRow,
  tests: readonly Test[],
  opened?: Opened,
  since?: number,
): number[] => {
  const state = columnOf(row, 'state');
  const openedAt = bytesOf(row.openedAt);
  const endedAt = since === undefined || !row.reported ? undefined : bytesOf(row.reported.endedAt);
  const wanted = tests.map(({ of, holds }) => {
    const column = columnOf(row, of);
    return { column, isWanted: column.words.map(holds) };
  });
  const found: number[] = [];
  for (let place = 0; place < pageSize; place += 1) {
    const isThere = wordAt(state, place) >= 0;
    if (!isThere || !wanted.every(({ column, isWanted }) => isWanted[wordAt(column, place)])) continue;
    if (since !== undefined && endedAt && endedAt.readDoubleLE(place * 8) < since) continue;
    if (isWithin(openedAt.readDoubleLE(place * 8), opened)) found.push(place);
  }
  return found;
};
