/** The geometry of the time-series chart. */

/** `at` is in epoch milliseconds. A null value breaks the line. */
export type Point = { at: number; value: number | null };

export type Scale = (value: number) => number;

/** A domain of one value is mapped to the middle of the range. */
export const linear =
  ([from, to]: readonly [number, number], [start, end]: readonly [number, number]): Scale =>
  (value) =>
    from === to ? (start + end) / 2 : start + ((value - from) / (to - from)) * (end - start);

/** Round, evenly spaced values that cover `min` to `max`. */
export const niceTicks = (min: number, max: number): number[] => {
  const rough = (max - min || Math.abs(max) || 1) / 4;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = ([1, 2, 2.5, 5].find((one) => one * power >= rough) ?? 10) * power;
  const first = Math.floor(min / step);
  const length = Math.max(2, Math.ceil(max / step) - first + 1);
  return Array.from({ length }, (_, i) => Number(((first + i) * step).toPrecision(12)));
};

/** Each segment starts with a line of no length, so that a single point shows as a dot. */
export const pathOf = (points: readonly Point[], x: Scale, y: Scale): string =>
  points
    .map(({ at, value }, i) => {
      if (value === null) return '';
      const xy = `${x(at).toFixed(1)} ${y(value).toFixed(1)}`;
      return (points[i - 1]?.value ?? null) === null ? `M${xy}h0` : `L${xy}`;
    })
    .join('');
