import { expect, test } from 'vitest';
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
