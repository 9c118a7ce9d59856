import { canonicalize } from '@perennial/store/core/canonicalize';

export const isSame = (a: unknown, b: unknown): boolean =>
  canonicalize(JSON.parse(JSON.stringify(a ?? null))) === canonicalize(JSON.parse(JSON.stringify(b ?? null)));

export const bothAre = (a: string | undefined, b: string | undefined): boolean => a !== undefined && a === b;

/** A three-way merge of one value. `base` is what the file said at the last import. An empty cell changes nothing. */
export const mergeOutcome = (
  base: unknown,
  file: unknown,
  current: unknown,
): 'keep' | 'take' | 'conflict' => {
  if (file === undefined || isSame(file, base) || isSame(file, current)) return 'keep';
  return isSame(current, base) ? 'take' : 'conflict';
};

/** Pairs each item with at most one of the other list, by the first test that any two pass. */
export const pairUp = <A, B>(
  left: readonly A[],
  right: readonly B[],
  tests: readonly ((a: A, b: B) => boolean)[],
): Map<A, B> => {
  const pairs = new Map<A, B>();
  const free = new Set(right);
  for (const test of tests)
    for (const a of left) {
      const b = pairs.has(a) ? undefined : [...free].find((one) => test(a, one));
      if (b === undefined) continue;
      pairs.set(a, b);
      free.delete(b);
    }
  return pairs;
};
