import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { onCall } from '../../customers/register/on-call.ts';
import { personRow, rotaRow } from '../../customers/register/schema.ts';
import { addOverride, endOverride, swapShifts } from './overrides.ts';
import { gapsIn, shiftsOf } from './shifts.ts';

const hour = 3_600_000;
const rota = rotaRow.parse({ id: 'r', name: 'R', people: ['a', 'b', 'c'], startsOn: '2026-01-05' });
const iso = (day: number, time = '09:00') => `2026-01-${`${day}`.padStart(2, '0')}T${time}:00+08:00`;
const at = (day: number, time?: string) => Date.parse(iso(day, time));
const days = (person: string, from: number, to: number) => ({ person, from: iso(from), to: iso(to) });
const lead = { person: 'lead', manages: true };
const self = (person: string) => ({ person, manages: false });
const now = at(6);

test('shifts cover the period without holes, and agree with onCall, also across daylight saving', async () => {
  const start = Date.parse('2026-03-20T00:00:00Z');
  const hours = fc.nat(24 * 30).map((n) => start + n * hour);
  const swap = fc.tuple(hours, fc.integer({ min: 1, max: 200 }), fc.constantFrom('a', 'x'));
  await fc.assert(
    fc.property(
      fc.array(swap, { maxLength: 4 }),
      fc.integer({ min: 2, max: 9 }),
      hours,
      (given, everyDays, probe) => {
        const swaps = given.map(([from, length, person]) => ({
          person,
          from: new Date(from).toISOString(),
          to: new Date(from + length * hour).toISOString(),
        }));
        const berlin = { ...rota, timeZone: 'Europe/Berlin', startsOn: '2026-03-23', everyDays, swaps };
        const shifts = shiftsOf(berlin, start, start + 31 * 24 * hour);
        expect(shifts.slice(1).map(({ from }) => from)).toEqual(shifts.slice(0, -1).map(({ to }) => to));
        expect(
          shifts.filter(({ from, to }) => from <= probe && probe < to).map(({ person }) => person),
        ).toEqual([onCall(berlin, probe)]);
      },
    ),
    { numRuns: 40 },
  );
});

test('gaps are the time before the start and the shifts of people whom no page reaches', () => {
  const people = [
    { id: 'a', name: 'A', contacts: { phone: '13800000000' } },
    { id: 'b', name: 'B', contacts: { email: 'b@vendor.example' }, deactivatedAt: iso(1) },
    { id: 'c', name: 'C' },
  ].map((row) => [row.id, personRow.parse(row)] as const);
  expect(gapsIn(shiftsOf(rota, at(4), at(20)), new Map(people), () => true)).toEqual([
    { from: at(4), to: at(5), reason: 'nobody' },
    { from: at(12), to: at(19), person: 'b', reason: 'deactivated' },
    { from: at(19), to: at(26), person: 'c', reason: 'unreachable' },
  ]);
});

test('the newest override wins, and the past stays as it was', () => {
  const changed = addOverride(addOverride(rota, days('b', 5, 10), lead, now), days('c', 7, 8), lead, now);
  expect([5, 6, 7, 8, 10].map((day) => onCall(changed, at(day)))).toEqual(['a', 'b', 'c', 'b', 'a']);
  expect(() => addOverride(rota, days('b', 5, 6), lead, now)).toThrow(/already over/);
});

test('people hand over their own duty or take over on their rota, and nothing else', () => {
  expect(onCall(addOverride(rota, days('x', 7, 8), self('a'), now), at(7))).toBe('x');
  expect(onCall(addOverride(rota, days('b', 7, 8), self('b'), now), at(7))).toBe('b');
  for (const [wanted, by] of [
    [days('c', 7, 8), 'b'],
    [days('x', 7, 8), 'x'],
    [days('c', 11, 13), 'a'],
  ] as const)
    expect(() => addOverride(rota, wanted, self(by), now)).toThrow(/own shifts/);
});

test('a swap exchanges two shifts, stays when the rotation moves, and cannot be repeated or made by a third', () => {
  const shifts = [days('a', 5, 12), days('b', 12, 19)] as const;
  const swapped = swapShifts(rota, shifts, self('b'), now);
  expect([5, 7, 13, 20].map((day) => onCall(swapped, at(day)))).toEqual(['a', 'b', 'a', 'c']);
  expect(onCall({ ...swapped, people: ['c', 'b', 'a'] }, at(13))).toBe('a');
  expect(() => swapShifts(swapped, shifts, self('b'), now)).toThrow(/not on call/);
  expect(() => swapShifts(rota, shifts, self('c'), now)).toThrow(/own shifts/);
});

test('an override that has begun ends now', () => {
  const given = days('c', 7, 10);
  const covered = addOverride(rota, given, lead, now);
  const ended = endOverride(covered, given, self('a'), at(8));
  expect([7, 8].map((day) => onCall(ended, at(day)))).toEqual(['c', 'a']);
  expect(endOverride(covered, given, self('c'), now).swaps).toEqual([]);
  expect(() => endOverride(covered, given, self('b'), now)).toThrow(/own shifts/);
});

test('overrides that are over make room for new ones', () => {
  const full = { ...rota, swaps: Array.from({ length: 500 }, () => days('b', 1, 2)) };
  expect(addOverride(full, days('c', 7, 8), lead, now).swaps).toHaveLength(500);
  expect(() => addOverride(full, days('c', 7, 8), lead, at(1))).toThrow(/500/);
});
