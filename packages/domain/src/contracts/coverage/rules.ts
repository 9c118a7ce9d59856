/** How much of its subject a figure or verdict covers. */

/** `time` is in milliseconds. Agreed maintenance is in neither number. */
export type Coverage = { of: 'time' | 'items'; measured: number; whole: number };

/** `coverage` is undefined only in reports that were signed before coverage was recorded. */
export type Covered = { value: number | null; coverage: Coverage | undefined };

/** Below these shares, in percent, a result is inconclusive. It then meets no target and completes no obligation. */
export const minimumCoverage = { time: 90, items: 50 } as const;

export const isConclusive = ({ of, measured, whole }: Coverage): boolean =>
  measured > 0 && measured * 100 >= whole * minimumCoverage[of];

/** Null unless the value may be relied on. */
export const conclusiveValue = ({ value, coverage }: Covered): number | null =>
  !coverage || isConclusive(coverage) ? value : null;

export const itemCoverage = (items: readonly { outcome: string }[]): Coverage => ({
  of: 'items',
  measured: items.filter(({ outcome }) => outcome !== 'inconclusive').length,
  whole: items.length,
});
