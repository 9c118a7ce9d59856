import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Mark, markKinds } from './rules.ts';
import { type Marked, oneIn, sample } from './sample.ts';

const of = { contract: 'acme-2026', period: { name: '2026-Q1', from: 1_000 }, until: 100_000 };

const marks: fc.Arbitrary<Mark[]> = fc
  .array(fc.record({ kind: fc.constantFrom(...markKinds), at: fc.nat(120_000) }), { maxLength: 5 })
  .map((all) => all.toSorted((a, b) => a.at - b.at));
const desk: fc.Arbitrary<Marked[]> = fc
  .array(marks, { maxLength: 60 })
  .map((all) => all.map((one, i) => ({ no: `T-${1_001 + i}`, marks: one })));

test('the first of each kind in the period is always drawn, and nothing from outside', async () => {
  await fc.assert(
    fc.property(desk, (tickets) => {
      const { kinds, tickets: drawn } = sample(of, tickets);
      for (const { marked, drawn: count } of kinds) {
        expect(count).toBeLessThanOrEqual(marked);
        expect(count > 0).toBe(marked > 0);
      }
      for (const { marks } of drawn)
        expect(marks.every(({ at }) => of.period.from <= at && at < of.until)).toBe(true);
    }),
  );
});

test('a ticket that was drawn stays so, whatever comes later: the queue only grows', async () => {
  await fc.assert(
    fc.property(desk, fc.integer({ min: 1_001, max: 100_000 }), (tickets, until) => {
      const numbers = (all: ReturnType<typeof sample>) => all.tickets.map(({ ticket }) => ticket);
      expect(numbers(sample(of, tickets))).toEqual(
        expect.arrayContaining(numbers(sample({ ...of, until }, tickets))),
      );
    }),
  );
});

test('about one in five of many is drawn, and another instant draws others', () => {
  const many = (at: number): Marked[] =>
    Array.from({ length: 2_000 }, (_, i) => ({ no: `T-${i}`, marks: [{ kind: 'held', at: at + i }] }));
  const [a, b] = [2_000, 2_001].map((at) => sample(of, many(at)).tickets.map(({ ticket }) => ticket));
  expect(a?.length).toBeGreaterThan(2_000 / oneIn - 100);
  expect(a?.length).toBeLessThan(2_000 / oneIn + 100);
  expect(a).not.toEqual(b);
});

test('a signature counts for what had happened when it was given', () => {
  const held: Mark = { kind: 'held', at: 2_000 };
  const review = { ticket: 'T-1', verdict: 'in-order', by: 'qiu', at: 3_000 } as const;
  const drawn = (marks: Mark[]) => sample(of, [{ no: 'T-1', marks }], [review]).tickets;
  expect(drawn([held])).toEqual([{ ticket: 'T-1', marks: [held], review }]);
  expect(drawn([held, { kind: 'reopened', at: 4_000 }])[0]).not.toHaveProperty('review');
});
