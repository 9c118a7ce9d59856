/**
 * Fits a straight line with a weekly cycle, daily noise and a random walk (a local level model). A random walk alone
 * often looks like a trend, so the fit is averaged over how much of the noise is one, weighted by likelihood.
 */

import type { Sample } from '../rules.ts';
import { dot, predictorsFor, regress, sum } from './regression.ts';

export type Trend = {
  perDay: number;
  /** The probability that the series does not grow. */
  doubt: number;
  /** How far a busy day lies above the line. */
  peak: number;
  /** The line so many days after the last sample, and its variance. */
  at: (days: number) => { value: number; variance: number };
};

/** The random walk's daily variance, as a multiple of the noise's. */
const walkRatios = [0.001, 0.01, 0.03, 0.1, 0.3, 1, 3, 10, 100];

/** Student's t distribution above `t`, by two standard approximations. */
const upperTail = (t: number, freedom: number): number => {
  const z = (t * (1 - 1 / (4 * freedom))) / Math.sqrt(1 + t ** 2 / (2 * freedom));
  return 1 / (1 + Math.exp(1.5976 * z + 0.070566 * z ** 3));
};

const fitWith = (samples: readonly Sample[], ratio: number) => {
  const predictors = predictorsFor(samples);
  const [first = { day: 0, value: 0 }, ...rest] = samples;
  // One Kalman filter runs over the values and each predictor. Its scaled innovations are independent.
  let [levels, uncertainty, day, logVariances] = [[first.value, ...predictors(first.day)], 1, first.day, 0];
  const innovations = rest.map((sample) => {
    const ahead = uncertainty + ratio * (sample.day - day);
    const gain = ahead / (ahead + 1);
    const errors = [sample.value, ...predictors(sample.day)].map((x, j) => x - (levels[j] ?? 0));
    levels = levels.map((level, j) => level + gain * (errors[j] ?? 0));
    [uncertainty, day] = [gain, sample.day];
    logVariances += Math.log(ahead + 1);
    return errors.map((error) => error / Math.sqrt(ahead + 1));
  });
  const { coefficients, residuals, inverse, logDeterminant } = regress(
    innovations.map((row) => row.slice(1)),
    innovations.map(([value = 0]) => value),
  );
  const freedom = residuals.length - coefficients.length;
  const noise = Math.max(dot(residuals, residuals) / freedom, (1e-6 * first.value) ** 2, 1e-12);
  const [perDay = 0, ...weekdays] = coefficients;
  const [level = 0, ...filtered] = levels;
  const share = 1 / (weekdays.length + 1);
  return {
    perDay,
    logLikelihood: -(logVariances + logDeterminant + freedom * Math.log(noise)) / 2,
    doubt: upperTail(perDay / Math.sqrt(noise * (inverse[0]?.[0] ?? 0)), freedom),
    peak: Math.max(0, ...weekdays) - sum(weekdays) * share + Math.sqrt(noise),
    at: (days: number) => {
      const x = [day + days - first.day, ...weekdays.map(() => share)].map(
        (one, j) => one - (filtered[j] ?? 0),
      );
      const spread =
        uncertainty +
        ratio * days +
        dot(
          x,
          inverse.map((row) => dot(row, x)),
        );
      return { value: level + dot(x, coefficients), variance: (noise * spread * freedom) / (freedom - 2) };
    },
  };
};

/** Needs at least 14 samples. */
export const fitTrend = (samples: readonly Sample[]): Trend => {
  const fits = walkRatios.map((ratio) => fitWith(samples, ratio));
  const best = Math.max(...fits.map(({ logLikelihood }) => logLikelihood));
  const weights = fits.map(({ logLikelihood }) => Math.exp(logLikelihood - best));
  const mean = (values: number[]): number => dot(values, weights) / sum(weights);
  return {
    perDay: mean(fits.map(({ perDay }) => perDay)),
    doubt: mean(fits.map(({ doubt }) => doubt)),
    peak: mean(fits.map(({ peak }) => peak)),
    at: (days) => {
      const each = fits.map(({ at }) => at(days));
      const value = mean(each.map((one) => one.value));
      return { value, variance: mean(each.map((one) => one.variance + (one.value - value) ** 2)) };
    },
  };
};
