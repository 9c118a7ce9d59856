import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { HealthCheck } from '../plan/rules.ts';
import { evaluateHealth, evaluateInvariant, type Measurement, medianOf, numberOf } from './rules.ts';

const check = (over: Partial<HealthCheck> = {}): HealthCheck => ({
  id: 'orders',
  probe: { kind: 'sql', query: 'select 1' },
  ...over,
});
const value = (text: string): Measurement => ({ value: text, evidence: `answered "${text}"` });
const page = (pass: boolean, ms = '12'): Measurement => ({ pass, value: ms, evidence: 'GET / answered' });
const nothing: Measurement = { evidence: 'no route to host' };

describe('one measurement', () => {
  test.each<[string, Partial<HealthCheck>, Measurement, string]>([
    ['the text asked for', { expect: { equals: 'ok' } }, value('ok'), 'passed'],
    ['another text', { expect: { equals: 'ok' } }, value('Ok'), 'failed'],
    ['a number at its bound', { expect: { max: 10 } }, value('10'), 'passed'],
    ['a number beyond it', { expect: { max: 10 } }, value('10.001'), 'failed'],
    ['a number below the least', { expect: { min: 1 } }, value('0'), 'failed'],
    ['words where a number has bounds', { expect: { max: 10 } }, value('many'), 'inconclusive'],
    ['nothing where a number has bounds', { expect: { max: 10 } }, value(''), 'inconclusive'],
    ['a page that is there', {}, page(true), 'passed'],
    ['a page that is not', {}, page(false), 'failed'],
    ['a page that is there, but slow', { expect: { max: 5 } }, page(true), 'failed'],
    ['a value that nobody has said anything of', {}, value('7'), 'inconclusive'],
    ['the same with empty bounds', { expect: {} }, value('7'), 'inconclusive'],
    ['no measurement', { expect: { equals: '' } }, nothing, 'inconclusive'],
  ])('%s', (_, over, measured, verdict) => {
    expect(evaluateHealth(check(over), [measured])?.verdict).toBe(verdict);
  });

  test('evidence gives the actual and expected values', () => {
    expect(evaluateHealth(check({ expect: { max: 10 } }), [value('12')])).toEqual({
      id: 'orders',
      verdict: 'failed',
      evidence: 'answered "12" The maximum is 10.',
      evidenceCode: 'health.aboveMax',
      evidenceParams: { evidence: { message: 'answered "12"' }, max: 10 },
      value: '12',
    });
  });
});

describe('several', () => {
  const five = check({ count: 5, failureLimit: 1, inconclusiveLimit: 1 });
  const judge = (...measured: Measurement[]) => evaluateHealth(five, measured)?.verdict;
  const [good, bad] = [page(true), page(false)];

  test('takes all measurements unless failure is already certain', () => {
    expect(judge()).toBeUndefined();
    expect(judge(good, bad, good, nothing)).toBeUndefined();
    expect(judge(good, bad, good, nothing, good)).toBe('passed');
    expect(judge(bad, bad)).toBe('failed');
    expect(judge(nothing, good, nothing)).toBe('inconclusive');
  });

  test('at least one measurement must pass, whatever the limits', () => {
    const lax = check({ count: 2, failureLimit: 2, inconclusiveLimit: 2 });
    expect(evaluateHealth(lax, [bad, nothing])?.verdict).toBe('failed');
    expect(evaluateHealth(lax, [nothing, nothing])?.verdict).toBe('inconclusive');
  });
});

test('a page must end where it did before the upgrade', () => {
  const endingOn = (path) => evaluateHealth(check({}), [{ ...page(true, '5'), path }], { path: '/orders' });
  expect(endingOn('/orders')).toMatchObject({ verdict: 'passed', path: '/orders' });
  expect(endingOn('/login')).toMatchObject({
    verdict: 'failed',
    evidence: expect.stringContaining('ended on /login instead of /orders'),
  });
});

describe('against the time before the upgrade', () => {
  const speed = check({ count: 3, baseline: { maxIncreasePct: 50, ignoreBelow: 20 } });
  const judge = (before: string | undefined, ...ms: string[]) =>
    evaluateHealth(
      speed,
      ms.map((one) => page(true, one)),
      { value: before },
    )?.verdict;

  test('the median counts, one slow answer does not', () => {
    expect(judge('100', '100', '900', '149')).toBe('passed');
    expect(judge('100', '151', '900', '20')).toBe('failed');
  });
  test('small differences are none, however many percent they are', () => {
    expect(judge('2', '21', '22', '22')).toBe('passed');
    expect(judge('2', '23', '23', '23')).toBe('failed');
  });
  test('without a measurement from before there is nothing to compare with', () => {
    expect(judge(undefined, '1', '1', '1')).toBe('inconclusive');
    expect(judge('n/a', '1', '1', '1')).toBe('inconclusive');
  });
});

const anyMeasurement = fc.oneof(
  fc.constant(nothing),
  fc.boolean().map((pass) => page(pass)),
  fc.integer({ min: -5, max: 5 }).map((n) => value(String(n))),
  fc.string().map(value),
);
const anyCheck = fc
  .record(
    {
      count: fc.integer({ min: 1, max: 6 }),
      failureLimit: fc.integer({ min: 0, max: 6 }),
      inconclusiveLimit: fc.integer({ min: 0, max: 6 }),
      expect: fc.record({ min: fc.constant(0), equals: fc.constant('1') }, { requiredKeys: [] }),
      baseline: fc.constant({ maxIncreasePct: 10 }),
    },
    { requiredKeys: [] },
  )
  .map(check);

describe('whatever is measured', () => {
  const runs = { seed: 20_261_218, numRuns: 2_000 };

  test('without data nothing passes', async () => {
    await fc.assert(
      fc.property(anyCheck, fc.nat(8), fc.option(fc.string()), (one, n, before) => {
        const result = evaluateHealth(one, Array(n).fill(nothing), { value: before ?? undefined });
        expect(result?.verdict ?? 'inconclusive').toBe('inconclusive');
      }),
      runs,
    );
  });

  test('an end is reached with the last measurement at the latest, and stays once it failed', async () => {
    await fc.assert(
      fc.property(anyCheck, fc.array(anyMeasurement, { minLength: 6, maxLength: 6 }), (one, all) => {
        const ends = all.map((_, i) => evaluateHealth(one, all.slice(0, i + 1))?.verdict);
        expect(ends[(one.count ?? 1) - 1]).toBeDefined();
        const first = ends.indexOf('failed');
        if (first >= 0 && one.baseline === undefined && first < (one.count ?? 1) - 1)
          expect(ends[first + 1]).toBe('failed');
      }),
      runs,
    );
  });

  test('one failure more than its limit never passes', async () => {
    await fc.assert(
      fc.property(anyCheck, fc.array(anyMeasurement, { maxLength: 6 }), (one, others) => {
        const bad = Array<Measurement>((one.failureLimit ?? 0) + 1).fill(page(false));
        expect(evaluateHealth(one, [...others, ...bad])?.verdict).not.toBe('passed');
      }),
      runs,
    );
  });

  test('the median lies between the least and the greatest, whatever the order', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer(), { minLength: 1 }), (numbers) => {
        const median = medianOf(numbers) ?? Number.NaN;
        expect(median).toBeGreaterThanOrEqual(Math.min(...numbers));
        expect(median).toBeLessThanOrEqual(Math.max(...numbers));
        expect(medianOf([...numbers].reverse())).toBe(median);
      }),
      runs,
    );
    expect(medianOf([])).toBeUndefined();
  });
});

test.each([
  ['1', 1],
  ['-0.5', -0.5],
  ['.5', 0.5],
  ['1e3', 1_000],
  ['', undefined],
  [' 1', undefined],
  ['0x10', undefined],
  ['Infinity', undefined],
  ['1e999', undefined],
  ['1,000', undefined],
])('"%s" as a number', (text, number) => {
  expect(numberOf(text)).toBe(number);
});

test('an invariant passes only on an exact match', () => {
  const stock = { id: 'stock' };
  const judge = (before: Measurement, after: Measurement) => evaluateInvariant(stock, before, after).verdict;
  expect(judge(value('1.0'), value('1.0'))).toBe('passed');
  expect(judge(value('1.0'), value('1.00'))).toBe('failed');
  expect(judge(nothing, nothing)).toBe('inconclusive');
  expect(judge(value('1'), nothing)).toBe('inconclusive');
  expect(judge(nothing, value('1'))).toBe('inconclusive');
  expect(evaluateInvariant(stock, value('9'), value('8')).evidence).toBe(
    'The value is "8", but was "9" before the upgrade.',
  );
});
