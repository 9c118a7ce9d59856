import { expect, test } from 'vitest';
import { isDue } from '../rules.ts';
import { forecast } from './forecast.ts';
import { mergeSamples, sampleIn } from './samples.ts';
import { measureForecast } from './testing/measure.ts';

const series = (days, valueOn, more = () => ({})) =>
  Array.from({ length: days }, (_, day) => ({ day, value: valueOn(day), ...more(day) }));

test('the range holds the true date, and flat series rarely show a trend', () => {
  const { coverage, falseAlarms, medianWidth } = measureForecast(20_270_101, 180);
  expect(coverage).toBeGreaterThanOrEqual(0.8);
  expect(falseAlarms).toBeLessThanOrEqual(0.05);
  expect(medianWidth).toBeLessThan(0.8);
});

test('steady growth reaches the limit on the day that arithmetic says', () => {
  const { expected, earliest, latest, perDay } = forecast(
    series(30, (day) => 100 + 2 * day),
    199,
  );
  expect([expected, Math.round(perDay)]).toEqual([50, 2]);
  expect([earliest < 50, latest >= 50, latest - earliest < 8]).toEqual([true, true, true]);
});

test.each([
  ['a constant', 'noTrend', series(40, () => 50)],
  ['zeros', 'noTrend', series(40, () => 0)],
  ['a decline', 'noTrend', series(40, (day) => 500 - day)],
  ['one step', 'noTrend', series(40, (day) => (day < 20 ? 100 : 300))],
  ['a weekly cycle', 'noTrend', series(40, (day) => 100 + 30 * (day % 7))],
  ['one more user every week', 'growing', series(70, (day) => 20 + Math.floor(day / 7))],
  ['13 days', 'collecting', series(13, (day) => day)],
  ['nothing', 'collecting', []],
  ['one sample at the limit', 'full', series(1, () => 1_000)],
])('%s is %s', (_, state, samples) => {
  expect(forecast(samples, 1_000).state).toBe(state);
});

test('it starts afresh after a clean-up or a resize, but not after a spike', () => {
  const cleaned = (day) => (day < 40 ? 500 + 5 * day : 200 + day);
  expect(forecast(series(45, cleaned), 1_000)).toMatchObject({ state: 'collecting', since: 40 });
  expect(forecast(series(70, cleaned), 299.5)).toMatchObject({ since: 40, expected: 100 });
  const resized = series(
    45,
    (day) => 500 + day,
    (day) => ({ limit: day < 40 ? 600 : 900 }),
  );
  expect(forecast(resized)).toMatchObject({ state: 'collecting', since: 40, limit: 900 });
  expect(
    forecast(
      series(45, (day) => (day === 40 ? 900 : 500 + day)),
      1_000,
    ),
  ).toMatchObject({ state: 'growing', since: 0 });
});

test('a day keeps its highest value in any order, unless it is replaced', () => {
  const [low, high] = [3, 9].map((value) => ({ day: 1, value }));
  expect([mergeSamples([low], [high, low]), mergeSamples([high], [low])]).toEqual([[high], [high]]);
  expect(mergeSamples([high], [low], true)).toEqual([low]);
});

test('a sample is read from a row or a script’s last line, and NULL is none', () => {
  expect(sampleIn({ outcome: 'ok', rows: [['5', '9']] })).toEqual({ value: 5, limit: 9 });
  expect(sampleIn({ outcome: 'ok', output: 'used size\n 5  9\n' })).toEqual({ value: 5, limit: 9 });
  expect(sampleIn({ outcome: 'ok', rows: [[null]] })).toBeUndefined();
});

const ripple = (day) => 0.2 * ((2 * day) % 5);
const sawtooth = (days, { start, period, rate, kept = 0 }) =>
  series(days, (day) => start + rate * (day % period) + kept * Math.floor(day / period) + ripple(day));
const dueDays = (samples) =>
  samples.flatMap(({ day }) => (isDue(forecast(samples.slice(0, day + 1), 500), day, 30) ? day : []));

test.each([
  { start: 260, period: 10, rate: 5.2, kept: 12 },
  { start: 200, period: 7, rate: 25, kept: 9 },
  { start: 150, period: 30, rate: 4, kept: 50 },
])('rising peaks are due from about 30 days before the limit, without a break: %j', (shape) => {
  const all = sawtooth(300, shape);
  const full = all.findIndex(({ value }) => value >= 500);
  const due = dueDays(all.slice(0, full)).filter((day) => day > 2 * shape.period);
  expect(Math.abs(full - due[0] - 30)).toBeLessThanOrEqual(10);
  expect(due.slice(-28)[0]).toBe(full - 28);
});

const monthly = { start: 330, period: 30, rate: 4 };

test('a cycle that stays below the limit is not due once it has repeated', () => {
  expect(dueDays(sawtooth(150, monthly)).filter((day) => day >= 60)).toEqual([]);
});

test.each([
  ['a purge is missed', (day) => 450 + 4 * day],
  ['a purge frees too little', (day) => 410 + 4 * day],
  ['growth speeds up', (day) => 330 + 9 * day],
])('that cycle is due if %s', (_, valueOn) => {
  const next = series(9, valueOn, (day) => ({ day: 120 + day }));
  expect(forecast([...sawtooth(120, monthly), ...next], 500).expected).toBeLessThan(150);
});

test('a nearly full resource is due without a trend, also right after a regular purge', () => {
  expect(dueDays(series(30, (day) => 494 + ripple(day)))).toHaveLength(30);
  expect(dueDays(series(30, (day) => 450 + ripple(day)))).toEqual([]);
  expect(isDue(forecast(sawtooth(91, { ...monthly, start: 375 }), 500), 90, 30)).toBe(true);
});
