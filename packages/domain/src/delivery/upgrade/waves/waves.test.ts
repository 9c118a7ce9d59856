import { sized } from '@perennial/testkit/env';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { WavePlan, WaveTake } from '../plan/rules.ts';
import { divide, maxSitesPerWave, type RingedSite, shareOf } from './rules.ts';

const fleet = (size: number, ringOf: (i: number) => string | undefined = () => undefined): RingedSite[] =>
  Array.from({ length: size }, (_, i) => {
    const ring = ringOf(i);
    return { id: `s${i}`, ...(ring === undefined ? {} : { ring }) };
  });
const plans = (...takes: WaveTake[]): WavePlan[] => takes.map((take, i) => ({ name: `w${i}`, take }));

/** Every site once, in waves of at most 50, none of them empty. */
const mustBeWhole = (sites: RingedSite[], { waves, left }: ReturnType<typeof divide>): void => {
  const all = [...waves.flatMap((w) => w.sites), ...left];
  if (all.length !== sites.length || new Set(all).size !== sites.length)
    throw new Error(`${sites.length} sites, ${all.length} of them in waves, ${new Set(all).size} different`);
  waves.forEach((wave, i) => {
    if (wave.number !== i + 1 || wave.sites.length === 0 || wave.sites.length > maxSitesPerWave)
      throw new Error(`wave ${i + 1} is number ${wave.number} with ${wave.sites.length} sites`);
  });
};

test('for every fleet of 1 to 5,000 sites: no site lost or twice, the canary by itself, percent rounded up', () => {
  const steps = plans({ ring: 'canary' }, { percent: 5 }, { percent: 25 }, { rest: true });
  const all = fleet(5_000, (i) => (i === 0 ? 'canary' : 'general'));
  for (let size = 1; size <= all.length; size += 1) {
    const sites = all.slice(0, size);
    const division = divide(sites, steps);
    mustBeWhole(sites, division);
    const of = (plan: number) => division.waves.filter((w) => w.plan === plan).flatMap((w) => w.sites);
    expect(of(0)).toEqual(['s0']);
    // Integer arithmetic: the smallest n with 100 n >= 5 size, capped by the remaining sites.
    const five = Array.from({ length: 251 }, (_, n) => n).find((n) => 100 * n >= 5 * size) ?? 0;
    expect(of(1).length).toBe(Math.min(five, size - 1));
    expect(division.left).toEqual([]);
  }
});

test('a share is never less than its percentage, and never a whole site more', async () => {
  const percent = fc.integer({ min: 1, max: 10_000 }).map((n) => n / 100);
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 5_000 }), percent, (total, share) => {
      const hundredths = Math.round(share * 100);
      const taken = shareOf(total, share);
      expect(taken * 10_000).toBeGreaterThanOrEqual(total * hundredths);
      expect((taken - 1) * 10_000).toBeLessThan(total * hundredths);
    }),
    { numRuns: 20_000 },
  );
  // Floating-point arithmetic rounds 7 % of 100 up to 8.
  expect(shareOf(100, 7)).toBe(7);
  expect(Math.ceil(100 * 0.07)).toBe(8);
});

const take: fc.Arbitrary<WaveTake> = fc.oneof(
  fc.constantFrom('a', 'b', 'c').map((ring) => ({ ring })),
  fc.array(fc.integer({ min: 0, max: 400 }), { maxLength: 9 }).map((n) => ({ sites: n.map((i) => `s${i}`) })),
  fc.integer({ min: 1, max: 200 }).map((count) => ({ count })),
  fc.integer({ min: 1, max: 100 }).map((percent) => ({ percent })),
  fc.constant({ rest: true } as const),
);

test('whatever the waves take, each site is in one of them or left over', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 400 }), fc.array(take, { maxLength: 8 }), (size, takes) => {
      const sites = fleet(size, (i) => ['a', 'b', undefined][i % 3]);
      const division = divide(sites, plans(...takes));
      mustBeWhole(sites, division);
      expect(division.empty.length + new Set(division.waves.map((w) => w.plan)).size).toBe(takes.length);
    }),
    { numRuns: sized(100, 2_000) },
  );
});

test('a wave of more than 50 runs in parts, which say so', () => {
  const { waves } = divide(fleet(120), plans({ count: 1 }, { rest: true }), 3);
  expect(waves.map((w) => [w.number, w.name, w.sites.length])).toEqual([
    [4, 'w0', 1],
    [5, 'w1 1/3', 50],
    [6, 'w1 2/3', 50],
    [7, 'w1 3/3', 19],
  ]);
});
