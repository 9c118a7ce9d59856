/** Finds what is not steady growth: resizes, clean-ups, short spikes and one-off steps. */

import type { Sample } from '../rules.ts';
import { predictorsFor, regress } from './regression.ts';

/** Between the sample at `index` and the one before it. */
type Jump = { index: number; size: number };

const maxJumps = 24;

/** Changes far beyond the usual ones, after growth and the weekly cycle are taken out. */
const findJumps = (samples: readonly Sample[]): Jump[] => {
  // With fewer than three of each weekday, a jump cannot be distinguished from the weekly cycle.
  const predictors = samples.length >= 21 ? predictorsFor(samples) : (day: number) => [day];
  const changes = samples.slice(1).map(({ day, value }, i) => {
    const before = samples[i] ?? { day, value };
    const from = predictors(before.day);
    return {
      index: i + 1,
      row: predictors(day).map((x, j) => x - (from[j] ?? 0)),
      change: value - before.value,
    };
  });
  const largest = Math.max(...samples.map(({ value }) => value));
  // A count moves in whole steps, none of which is a jump.
  const floor = Math.max(largest * 1e-4, samples.every(({ value }) => Number.isInteger(value)) ? 0.5 : 0);
  const jumps: Jump[] = [];
  while (jumps.length < maxJumps && changes.length >= 6) {
    const { residuals, coefficients } = regress(
      changes.map(({ row }) => row),
      changes.map(({ change }) => change),
    );
    const sizes = residuals.map(Math.abs);
    const freedom = Math.max(1, sizes.length - coefficients.length) / sizes.length;
    // For normal noise, three in four lie within 1.15 standard deviations.
    const usual =
      (sizes.toSorted((a, b) => a - b)[Math.floor(sizes.length * 0.75)] ?? 0) / 1.15 / Math.sqrt(freedom);
    const worst = sizes.indexOf(Math.max(...sizes));
    if ((sizes[worst] ?? 0) <= 4 * Math.max(usual, floor)) break;
    const [found] = changes.splice(worst, 1);
    if (!found) break;
    const rest = regress(
      changes.map(({ row }) => row),
      changes.map(({ change }) => change),
    );
    const size = found.row.reduce((left, x, j) => left - x * (rest.coefficients[j] ?? 0), found.change);
    jumps.push({ index: found.index, size });
  }
  return jumps.toSorted((a, b) => a.index - b.index);
};

/** A file system's reported size varies a little without a resize. */
export const isResize = (before: number, after: number): boolean => Math.abs(after - before) > before * 0.02;

export const sinceResize = (samples: readonly Sample[]): Sample[] => {
  const limit = samples.findLast((one) => one.limit !== undefined)?.limit ?? 0;
  const old = samples.findLastIndex((one) => one.limit !== undefined && isResize(one.limit, limit));
  return samples.slice(old === -1 ? 0 : samples.findIndex((one, i) => i > old && one.limit !== undefined));
};

/**
 * The samples since the last clean-up, without spikes. Earlier ones are raised by the one-off `steps` after them, so that
 * a step does not count as growth. Steps that keep coming are growth, and stay.
 */
export const steadyPart = (all: readonly Sample[]): { samples: Sample[]; steps: number[] } => {
  const jumps = findJumps(all);
  const spikes = new Set<number>();
  const lasting: Jump[] = [];
  for (const jump of jumps) {
    const last = lasting.at(-1);
    if (last && jump.index - last.index <= 3 && Math.abs(jump.size + last.size) < Math.abs(last.size) * 0.4) {
      lasting.pop();
      for (let i = last.index; i < jump.index; i++) spikes.add(i);
    } else lasting.push(jump);
  }
  const isCleanUp = ({ index, size }: Jump): boolean =>
    size < 0 && (all[index]?.value ?? 0) < (all[index - 1]?.value ?? 0) * 0.99;
  const start = lasting.findLast(isCleanUp)?.index ?? 0;
  const later = lasting.filter(({ index }) => index > start);
  const steps = later.length <= 3 ? later : [];
  const samples = all.flatMap((sample, i) =>
    i < start || spikes.has(i)
      ? []
      : {
          ...sample,
          value: steps.reduce((value, { index, size }) => value + (i < index ? size : 0), sample.value),
        },
  );
  return { samples, steps: steps.map(({ size }) => size) };
};
