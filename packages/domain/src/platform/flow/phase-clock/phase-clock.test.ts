import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { peopleHours } from '../../../contracts/contract/people-hours.ts';
import { planClock } from '../../../contracts/sla/plan.ts';
import type { Hours } from '../../../contracts/sla/policy/rules.ts';
import { aPolicy, calendars, office } from '../../../contracts/sla/testing/clocks.ts';
import { phaseHours } from '../phase-plan/of-plan.ts';
import type { PhasePlan } from '../phase-plan/rules.ts';
import { phaseProgress } from '../phase-progress.ts';
import type { PhaseClock } from '../rules.ts';
import { beginPhase, dueOf, phaseRequest, plannedBy } from './rules.ts';

const hour = 3_600_000;

test('around the clock the instants are those of the SLA engine, to the millisecond', async () => {
  const ms = fc.integer({ min: 1, max: 90 * 24 * hour });
  await fc.assert(
    fc.property(ms, ms, fc.nat(hour), (startedAt, plannedMs, pausedMs) => {
      const clock: PhaseClock = { startedAt, plannedMs, pausedMs };
      const pauses = [{ from: startedAt, to: startedAt + pausedMs }];
      const asked = phaseRequest({ ...clock, pauses }, startedAt);
      expect(dueOf(clock)).toEqual(plannedBy([planClock(asked)]).due);
    }),
    { seed: 6, numRuns: 300 },
  );
});

/** The last Friday before the 2026 Spring Festival. Saturday is a make-up working day; the next is the 24th. */
const friday = Date.parse('2026-02-13T16:00:00+08:00');

test('three working days for an approval reach over a weekend and the Spring Festival', () => {
  const terms = {
    plannedMs: { approval: 72 * hour },
    hours: { approval: { hours: office, workingDays: 3 } },
  };
  const begun = beginPhase(terms, 'approval', friday);
  expect(dueOf(begun)).toBeUndefined();
  const { due, plannedMs } = plannedBy([planClock(phaseRequest(begun, friday), calendars)]);
  expect(due.dueAt).toBe(Date.parse('2026-02-25T16:00:00+08:00'));
  expect(plannedMs).toBe(27 * hour);
  const clock = { ...begun, due, plannedMs };
  const festival = Date.parse('2026-02-18T12:00:00+08:00');
  const shown = { dueAt: due.dueAt, plannedMs, elapsedMs: 11 * hour, lateness: 'in-time' };
  expect(phaseProgress(clock, undefined, festival, calendars)).toMatchObject(shown);
  expect(phaseProgress(clock, festival, festival, calendars)).not.toHaveProperty('dueAt');
});

test('waiting phases use the contract hours, preferably a calendar with holidays', () => {
  const weekdays: Hours = { kind: 'weekdays', tz: 'Asia/Shanghai', from: '09:00', to: '18:00' };
  const always = { clocks: [aPolicy({ hours: { kind: '24x7' } })] };
  const levels = (...hours: Hours[]) => ({
    P1: always,
    P2: { clocks: hours.map((one) => aPolicy({ hours: one })) },
    P3: always,
  });
  expect(peopleHours(undefined)).toEqual(weekdays);
  expect(peopleHours({ levels: levels() }, office)).toEqual(office);
  expect(peopleHours({ levels: levels(weekdays, office) })).toEqual(office);
  expect(peopleHours({ levels: levels(office), changeNotice: { hours: weekdays } })).toEqual(weekdays);
});

test('phase settings override the defaults and pin their calendar', () => {
  const known = { people: office, versionOf: () => 4 };
  const waiting = { approval: { workingDays: 3 }, requirements: {} };
  const of = (said: Partial<Record<'approval' | 'requirements' | 'load', PhasePlan>>) =>
    phaseHours(['approval', 'requirements', 'load'], said, waiting, known);
  expect(of({})).toEqual({ approval: { hours: office, workingDays: 3 }, requirements: { hours: office } });
  expect(of({ approval: { plannedMs: hour }, requirements: { hours: '24x7' } })).toEqual({
    approval: { hours: office },
  });
  expect(of({ load: { plannedMs: hour, hours: { calendar: 'night' } } })).toMatchObject({
    load: { hours: { kind: 'calendar', id: 'night', version: 4 } },
  });
});
