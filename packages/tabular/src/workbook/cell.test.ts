import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dateText, displayedText, numberText } from './cell.ts';

test.each([
  ['1.1000000000000001', '1.1'],
  ['0.30000000000000004', '0.30000000000000004'],
  ['12345678901234567890', '12345678901234567890'],
  ['88259496234518.57', '88259496234518.57'],
  ['1E-7', '0.0000001'],
  ['-1.25e3', '-1250'],
  ['1.5E2', '150'],
  ['42', '42'],
  ['1.10', '1.10'],
])('the number %s is %s', (text, expected) => expect(numberText(text)).toBe(expected));

test('a duration is the same in both date systems', () =>
  expect(displayedText({ kind: 'date', value: '1.5', format: '[h]:mm', since1904: true })).toBe('36:00'));

test('no number becomes another', async () => {
  await fc.assert(
    fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (n) => {
      expect(Number(numberText(String(n)))).toBe(n === 0 ? Number(String(n)) : n);
      expect(Number(numberText(n.toPrecision(17)))).toBe(n === 0 ? Number(n.toPrecision(17)) : n);
    }),
    { seed: 2, numRuns: 500 },
  );
});

test.each<[string, boolean, string]>([
  ['1', false, '1900-01-01'],
  ['59', false, '1900-02-28'],
  ['60', false, '1900-02-29'],
  ['61', false, '1900-03-01'],
  ['46110.104166666664', false, '2026-03-29 02:30:00'],
  ['46110.5000014', false, '2026-03-29 12:00:00.121'],
  ['46109.999999999', false, '2026-03-29'],
  ['0.75', false, '18:00:00'],
  ['0.375', true, '09:00:00'],
  ['1', true, '1904-01-02'],
  ['-1', false, '-1'],
])('day %s (since 1904: %s) is %s', (serial, since1904, expected) =>
  expect(dateText(serial, since1904)).toBe(expected),
);
