import { chinaYears } from '@perennial/domain/contracts/calendar/china/index';
import { calendarOf } from '@perennial/domain/contracts/calendar/holiday-set/resolve';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { expect, test } from 'vitest';
import { demoCalendar, demoContracts } from '../contracts.ts';
import { demoRegisters } from '../registers.ts';
import { opened, placeOf } from './open.ts';
import { played } from './play.ts';
import { demoCases } from './seed.ts';

const registers = demoRegisters('http://localhost:4100');
const { spec } = calendarOf(demoCalendar(), 1, chinaYears);
const calendars = () => spec;
const contracts = demoContracts(2026).map((one) => ({ ...one, version: 1 }));

/** The demo's past as it is at an instant. */
const pastAt = (now: number) =>
  demoCases(now).flatMap(({ of, openedAt }, i) => {
    const contract = contracts.find(({ customer }) => customer === placeOf(registers, of).owner.id);
    if (!contract) throw new Error(`no contract for ${of.site}`);
    const at = {
      registers,
      contract,
      calendars,
      tenant: 'demo-vendor',
      number: 1_001 + i,
      openedAt,
    };
    return played(of, opened(of, at), { calendars, now }) ?? [];
  });

test('every ticket of the demo’s past goes its way to the end, and most promises were kept', () => {
  const all = pastAt(Date.parse('2026-12-21T09:00:00+08:00'));
  expect(all.length).toBeGreaterThan(40);
  expect(all.every(({ record }) => isEnded(record.state) && record.milestones.archivedAt)).toBe(true);
  const clocks = all.flatMap(({ record }) => record.clocks.filter(({ kind }) => kind === 'sla'));
  const broken = clocks.filter(({ state }) => state === 'breached');
  expect(broken.map(({ name, level }) => `${level} ${name}`).toSorted()).toEqual([
    'P1 response',
    'P2 workaround',
    'P3 resolution',
  ]);
});

test('on the first day of a quarter the one before is told, and nothing of the new one', () => {
  const first = Date.parse('2026-10-01T00:00:00+08:00');
  const all = pastAt(first);
  expect(all.length).toBeGreaterThan(30);
  expect(all.every(({ record }) => record.updatedAt < first)).toBe(true);
});
