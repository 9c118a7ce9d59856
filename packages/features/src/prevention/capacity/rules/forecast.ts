import { capacityLimits, type Forecast, type Sample } from '../rules.ts';
import { sinceResize, steadyPart } from './jumps.ts';
import { forecastPurged } from './purges.ts';
import { dot, sum } from './regression.ts';
import { fitTrend } from './trend.ts';

const { minSamples, windowDays, horizonDays } = capacityLimits;

/** Strict, because the forecast is repeated every day. */
const maxDoubt = 0.005;
/** Standard deviations on each side of the range. */
const width = 1.8;

/** The first number of days for which `reached` holds, if it does at the horizon. */
const firstDay = (reached: (days: number) => boolean): number | undefined => {
  if (!reached(horizonDays)) return undefined;
  let [low, high] = [0, horizonDays];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (reached(middle)) high = middle;
    else low = middle;
  }
  return high;
};

/** Forecasts when daily samples, in order of day, reach the limit. By default that is the newest one that they name. */
export const forecast = (
  all: readonly Sample[],
  limit = all.findLast((one) => one.limit !== undefined)?.limit,
): Forecast => {
  const last = all.at(-1);
  if (!last) return { state: 'collecting', limit, path: [] };
  const sized = sinceResize(all);
  // Samples that are weeks apart need a longer window.
  const recent = sized.filter(
    ({ day }, i) => day > last.day - windowDays || i >= sized.length - 2 * minSamples,
  );
  const { samples, steps } = steadyPart(recent);
  const known = { since: samples[0]?.day, limit, peak: last.value, path: [] };
  if (limit !== undefined && last.value >= limit) return { ...known, state: 'full' };
  // A resize does not change the rhythm of purges.
  const purged = forecastPurged(all, limit);
  if (purged) return purged;
  if (samples.length < minSamples) return { ...known, state: 'collecting' };
  const { perDay, doubt, peak, at } = fitTrend(samples);
  if (!(doubt <= maxDoubt) || perDay * horizonDays < last.value * 1e-3) return { ...known, state: 'noTrend' };

  // Steps like the past ones may come again, and no rate of growth holds exactly.
  const span = last.day - (known.since ?? 0);
  const stepVariance = dot(steps, steps) / span;
  const faster = Math.max(0, sum(steps)) / span + perDay * 0.1;
  const pointAt = (days: number): Forecast['path'][number] => {
    const { value, variance } = at(days);
    const low = Math.max(0, value - perDay * 0.05 * days - width * Math.sqrt(variance));
    return {
      day: last.day + days,
      value,
      low,
      high: value + peak + faster * days + width * Math.sqrt(variance + stepVariance * days),
    };
  };
  const [earliest, expected, latest] = (['high', 'value', 'low'] as const).map((edge) =>
    limit === undefined ? undefined : firstDay((days) => pointAt(days)[edge] >= limit),
  );
  const shown = Math.min(180, Math.max(14, latest ?? (expected === undefined ? 90 : expected * 1.5)));
  const days = new Set(Array.from({ length: 31 }, (_, i) => Math.round((shown * i) / 30)));
  return {
    ...known,
    state: 'growing',
    perDay,
    path: [...days].map(pointAt),
    // The limit is crossed during the day before the first sample above it.
    earliest: earliest && last.day + earliest - 1,
    expected: expected && last.day + expected,
    latest: latest && last.day + latest,
  };
};
