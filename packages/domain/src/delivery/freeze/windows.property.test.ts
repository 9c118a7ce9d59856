import { sized } from '@perennial/testkit/env';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dayMs } from '../../contracts/calendar/dates.ts';
import { frozenSpans } from './frozen.ts';
import { oracleOf } from './testing/oracle.ts';
import { type Case, scheduleCase } from './testing/schedules.ts';
import { nextWindow, openWindows } from './windows.ts';

const quarter = 900_000;
const week = 7 * dayMs;

/** Every edge, seen from both sides, and a few instants between. */
const probes = ({ from }: Case, edges: number[], random: number[]): number[] =>
  [...edges.flatMap((at) => [at - quarter, at]), ...random.map((q) => from + q * quarter)].filter(
    (at) => from <= at && at < from + week,
  );

test('in random schedules a site is open exactly when its wall clock says so and no freeze holds', async () => {
  const random = fc.array(fc.integer({ min: 0, max: 671 }), { minLength: 3, maxLength: 3 });
  await fc.assert(
    fc.property(scheduleCase, random, (one, instants) => {
      const open = openWindows(one.schedule, one.from, one.from + week);
      const says = oracleOf(one.schedule, one.around);
      const edges = open.flatMap(({ from, to }) => [from, to]).slice(0, 6);
      for (const at of probes(one, edges, instants))
        expect([new Date(at).toISOString(), open.some(({ from, to }) => from <= at && at < to)]).toEqual([
          new Date(at).toISOString(),
          says(at),
        ]);
    }),
    { numRuns: sized(1_000, 10_000) },
  );
}, 120_000);

test('a whole week, quarter by quarter', async () => {
  await fc.assert(
    fc.property(scheduleCase, (one) => {
      const open = openWindows(one.schedule, one.from, one.from + week);
      const says = oracleOf(one.schedule, one.around);
      for (let at = one.from; at < one.from + week; at += quarter)
        if (open.some(({ from, to }) => from <= at && at < to) !== says(at))
          throw new Error(`${new Date(at).toISOString()} is ${says(at) ? 'open' : 'closed'}`);
    }),
    { numRuns: 100 },
  );
}, 120_000);

test('windows are apart, in order, within what was asked for, and touch no freeze', async () => {
  await fc.assert(
    fc.property(scheduleCase, ({ schedule, from }) => {
      const open = openWindows(schedule, from, from + week);
      const frozen = frozenSpans(schedule, from, from + week);
      const agreed = openWindows({ ...schedule, freezes: [] }, from, from + week);
      for (const [i, window] of open.entries()) {
        expect(window.from).toBeGreaterThanOrEqual(open[i - 1]?.to ?? from);
        expect(window.to).toBeGreaterThan(window.from);
        expect(window.to).toBeLessThanOrEqual(from + week);
        expect(frozen.filter((f) => f.from < window.to && window.from < f.to)).toEqual([]);
        const enders = window.endsWith === 'freeze' ? frozen.map((f) => f.from) : agreed.map((w) => w.to);
        expect(enders).toContain(window.to);
      }
    }),
  );
});

test('the next window is the first that is long enough, and an emergency never has to wait longer', async () => {
  const need = fc.integer({ min: 1, max: 40 }).map((quarters) => quarters * quarter);
  await fc.assert(
    fc.property(scheduleCase, need, ({ schedule, from }, needMs) => {
      const next = nextWindow(schedule, from, needMs);
      const first = openWindows(schedule, from, from + 3 * week).find((w) => w.to - w.from >= needMs);
      if (first) expect(next?.from).toBe(first.from);
      else expect(next?.from ?? Number.POSITIVE_INFINITY).toBeGreaterThan(from + 3 * week - needMs);
      const passing = nextWindow(schedule, from, needMs, { emergency: true });
      if (next) expect(passing?.from).toBeLessThanOrEqual(next.from);
    }),
  );
});
