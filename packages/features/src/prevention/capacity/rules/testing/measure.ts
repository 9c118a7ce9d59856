/** Measures the forecast on generated series whose future is known. */

import type { Sample } from '../../rules.ts';
import { forecast } from '../forecast.ts';

export const seriesKinds = [
  'white',
  'weekly',
  'walk',
  'autocorrelated',
  'steps',
  'spikes',
  'gaps',
  'cleanUps',
  'mixed',
] as const;
type Kind = (typeof seriesKinds)[number];

const randomOf = (seed: number): (() => number) => {
  let state = seed;
  return () => {
    state = (state + 0x9e3779b9) | 0;
    const a = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    const b = Math.imul(a ^ (a >>> 15), 0x735a2d97);
    return (((b ^ (b >>> 15)) >>> 0) + 0.5) / 2 ** 32;
  };
};

/** The true day is the first on which the series, continued with its own noise, is at the limit. */
const generate = (random: () => number, kind: Kind, grows: boolean) => {
  const between = (low: number, high: number): number => low + random() * (high - low);
  const normal = (): number => Math.sqrt(-2 * Math.log(random())) * Math.cos(2 * Math.PI * random());
  const has = (one: Kind): boolean => kind === one || (kind === 'mixed' && random() < 0.5);
  const [length, rate, phase] = [Math.round(between(30, 150)), between(0.5, 4), between(0, 7)];
  const noise = rate * between(0.2, 3);
  const cycle = has('weekly') ? rate * between(1, 6) : 0;
  const walk = has('walk') ? rate * between(0.3, 1.5) : 0;
  const memory = has('autocorrelated') ? between(0.5, 0.9) : 0;
  const [stepRate, spikeRate, gapRate] = [
    has('steps') ? 1 / 90 : 0,
    has('spikes') ? 0.03 : 0,
    has('gaps') ? 0.25 : 0,
  ];
  const outage = gapRate > 0 ? between(5, length - 15) : Infinity;
  const cleanUps = has('cleanUps') ? [between(3, length - 16), between(3, length - 16)].map(Math.round) : [];
  const samples: Sample[] = [];
  let [level, error, limit] = [1_000, 0, Infinity];
  for (let i = 0; i < 3_000; i++) {
    level += (grows ? rate : 0) + walk * normal() + (random() < stepRate ? rate * between(5, 25) : 0);
    if (cleanUps.includes(i)) level -= rate * between(15, 60);
    error = memory * error + noise * Math.sqrt(1 - memory ** 2) * normal();
    const [day, value] = [20_000 + i, level + error + cycle * Math.sin((2 * Math.PI * (i + phase)) / 7)];
    if (i >= length && (!grows || value >= limit)) return { samples, limit, trueDay: day };
    if (i === length - 1) limit = level + rate * between(20, 120);
    if (i < length && random() >= gapRate && !(i > outage && i < outage + 7))
      samples.push({ day, value: value + (random() < spikeRate ? rate * between(10, 30) : 0) });
  }
  return { samples, limit, trueDay: Infinity };
};

/**
 * Shares of `n` growing and `n` flat series. A growing one without a forecast counts against `coverage`, and any trend
 * in a flat one is a false alarm. `medianWidth` is the range's length over the true time left.
 */
export const measureForecast = (seed: number, n: number, kinds: readonly Kind[] = seriesKinds) => {
  const random = randomOf(seed);
  const widths: number[] = [];
  let [held, alarms] = [0, 0];
  for (let i = 0; i < n; i++) {
    const kind = kinds[i % kinds.length] ?? 'mixed';
    const { samples, limit, trueDay } = generate(random, kind, true);
    const { earliest, latest = Infinity } = forecast(samples, limit);
    if (earliest !== undefined) widths.push((latest - earliest) / (trueDay - (samples.at(-1)?.day ?? 0)));
    if (earliest !== undefined && earliest <= trueDay && trueDay <= latest) held++;
    if (forecast(generate(random, kind, false).samples).state === 'growing') alarms++;
  }
  const medianWidth = widths.toSorted((a, b) => a - b)[Math.floor(widths.length / 2)] ?? 0;
  return { coverage: held / n, falseAlarms: alarms / n, answered: widths.length / n, medianWidth };
};
