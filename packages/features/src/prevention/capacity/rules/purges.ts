/** Forecasts a resource that is purged regularly. Its peaks decide when it is full, not its growth between two purges. */

import { capacityLimits, type Forecast, type Sample } from '../rules.ts';
import { dot, regress } from './regression.ts';

type Purge = { peak: Sample; trough: Sample };

/** Older cycles say little about today's growth. */
const maxPurges = 6;

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;

const pairsOf = <T>(items: readonly T[]): [T, T][] =>
  items.slice(1).map((item, i) => [items[i] ?? item, item]);

const slope = (from: Sample, to: Sample): number => (to.value - from.value) / Math.max(1, to.day - from.day);

/** Large drops after a gradual rise. The end of a spike is none. */
const findPurges = (samples: readonly Sample[]): Purge[] => {
  const pairs = pairsOf(samples);
  const rates = pairs.map(([from, to]) => slope(from, to));
  const usual = median(rates.map(Math.abs));
  // Noise falls about as often as it rises.
  if (median(rates) <= usual / 5) return [];
  const purges: Purge[] = [];
  for (const [i, [peak, trough]] of pairs.entries()) {
    const drop = peak.value - trough.value;
    const isSpike = rates.slice(Math.max(0, i - 3), i).some((rate) => rate > 0.6 * drop);
    if (drop < Math.max(2.5 * usual, 0.01 * peak.value) || isSpike) continue;
    const previous = purges.at(-1);
    if (previous?.trough === peak) previous.trough = trough;
    else purges.push({ peak, trough });
  }
  return purges;
};

/** The latest purges, if they keep a rhythm and the next one is not overdue. */
const regularPurges = (
  samples: readonly Sample[],
  today: number,
): { purges: Purge[]; period: number } | undefined => {
  const purges = findPurges(samples).slice(-maxPurges);
  const days = purges.map(({ peak }) => peak.day);
  // Two purges have a rhythm only if the series began one cycle before them.
  const marks = days.length === 2 ? [(samples[0]?.day ?? 0) - 1, ...days] : days;
  const intervals = pairsOf(marks).map(([from, to]) => to - from);
  const period = median(intervals);
  const slack = 1 + period / 5;
  const onTime = intervals.filter((length) => Math.abs(length - period) <= slack).length;
  const isRegular = onTime >= Math.max(2, 0.6 * intervals.length);
  return isRegular && today - Math.max(...days) <= period + slack ? { purges, period } : undefined;
};

/** The peaks' growth per day, which is 0 unless it is clear, its standard error, and their scatter. */
const fitPeaks = (peaks: readonly Sample[], today: number) => {
  const { coefficients, residuals, inverse } = regress(
    peaks.map(({ day }) => [day - today, 1]),
    peaks.map(({ value }) => value),
  );
  const [growth = 0, level = 0] = coefficients;
  const scatter = Math.sqrt(dot(residuals, residuals) / Math.max(1, peaks.length - 2));
  const error = scatter * Math.sqrt(inverse[0]?.[0] ?? 0);
  const isClear = growth > 3 * error && growth * capacityLimits.horizonDays > level * 1e-3;
  return { perDay: isClear ? growth : 0, error, scatter };
};

/** Returns undefined unless the samples show regular purges. */
export const forecastPurged = (
  samples: readonly Sample[],
  limit: number | undefined,
): Forecast | undefined => {
  const last = samples.at(-1);
  const found = last && regularPurges(samples, last.day);
  const newest = found?.purges.at(-1);
  if (!last || !found || !newest) return undefined;
  const { purges, period } = found;
  const { perDay, error, scatter } = fitPeaks(
    purges.map(({ peak }) => peak),
    last.day,
  );
  const usualRate = median(pairsOf(purges).map(([from, to]) => slope(from.trough, to.peak)));
  // A whole week, so that working days alone do not look like faster growth.
  const weekAgo = samples.findLast(({ day }) => day >= newest.trough.day && day <= last.day - 7);
  const recentRate = weekAgo ? slope(weekAgo, last) : 0;
  const rate = recentRate > 1.5 * usualRate ? recentRate : usualRate;
  const untilPeak = Math.max(0, newest.peak.day + period - last.day);
  const nextPeak = last.value + rate * untilPeak;

  const points = Array.from({ length: capacityLimits.horizonDays + 1 }, (_, days) => {
    const later = Math.max(0, Math.ceil((days - untilPeak) / period)) * period;
    const value = Math.max(0, nextPeak + perDay * later - rate * (untilPeak + later - days));
    const margin = 2 * scatter + Math.abs(rate) + (2 * error + 0.1 * perDay) * days;
    return { day: last.day + days, value, low: Math.max(0, value - margin), high: value + margin };
  });
  const [earliest, expected, latest] = (['high', 'value', 'low'] as const).map(
    (edge) => points.find((point) => point[edge] >= (limit ?? Infinity))?.day,
  );
  const known = {
    since: purges[0]?.peak.day,
    limit,
    peak: Math.max(last.value, Math.min(newest.peak.value, nextPeak + rate)),
  };
  if (perDay === 0 && expected === undefined) return { ...known, state: 'noTrend', path: [] };
  const shown = Math.min(180, Math.max(14, latest === undefined ? 90 : latest - last.day));
  return {
    ...known,
    state: 'growing',
    perDay: perDay || rate,
    earliest,
    expected,
    latest,
    path: points.slice(0, shown + 1),
  };
};
