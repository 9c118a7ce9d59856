import { diffArrays, diffLines } from 'diff';

export type Part = { text: string; kind: 'same' | 'added' | 'removed' };

/** A Latin word or a number is compared whole, and Chinese text by character. */
const tokensOf = (text: string): string[] => text.match(/[\p{Script=Latin}\d]+|./gsu) ?? [];

/** Comparing words takes time in the square of their differences, so a rewritten text is compared by line. */
const maxEditLength = 1_000;

export const differences = (before: string, after: string): Part[] => {
  const changes = diffArrays(tokensOf(before), tokensOf(after), { maxEditLength }) ??
    diffLines(before, after, { maxEditLength }) ?? [
      { value: before, added: false, removed: true },
      { value: after, added: true, removed: false },
    ];
  return changes.map(({ value, added, removed }) => ({
    text: typeof value === 'string' ? value : value.join(''),
    kind: added ? 'added' : removed ? 'removed' : 'same',
  }));
};
