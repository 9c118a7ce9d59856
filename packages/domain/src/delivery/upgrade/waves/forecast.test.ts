import { expect, test } from 'vitest';
import { isoIn } from '../../../contracts/calendar/iso.ts';
import type { Freeze } from '../../freeze/rules.ts';
import type { UpgradeFacts } from '../check/facts.ts';
import type { UpgradePlan } from '../plan/rules.ts';
import { aPlan } from '../testing/a-plan.ts';
import { aSite, theFacts } from '../testing/facts.ts';
import { forecastWaves } from './forecast.ts';
import { divide } from './rules.ts';

const shown = (at: number): string => isoIn('Asia/Shanghai')(at).slice(5, 16);
const [canary, second, third] = [aSite('acme-a'), aSite('acme-b'), aSite('bohai-c')];

/** Forecasts from Monday the 5th, with four-hour windows at 22:00 each night. */
const forecast = (over: Partial<UpgradePlan> = {}, known: Partial<UpgradeFacts> = {}) => {
  const waves: UpgradePlan['waves'] = [
    { name: 'canary', take: { count: 1 }, soakMs: 6 * 3_600_000 },
    { name: 'rest', take: { rest: true } },
  ];
  const facts = theFacts({ sites: [canary, second, third], ...known });
  return forecastWaves(aPlan({ waves, ...over }), divide(facts.sites, waves).waves, facts).map(
    ({ earliest }) => earliest && `${shown(earliest.firstAt)} ${shown(earliest.lastAt)}`,
  );
};

test('a wave comes in the first window after the one before has soaked', () => {
  expect(forecast()).toEqual(['01-05T22:00 01-05T22:00', '01-06T22:00 01-06T22:00']);
});

test('nothing comes before the date of the plan, or the notice of any customer it concerns', () => {
  expect(forecast({ startAt: '2026-01-08T23:00:00+08:00' })[0]).toBe('01-08T23:00 01-08T23:00');
  const noticeUntil = { bohai: Date.parse('2026-01-19T09:00:00+08:00'), other: Date.parse('2026-06-01') };
  expect(forecast({}, { noticeUntil })[0]).toBe('01-19T22:00 01-19T22:00');
});

test('a frozen site is the last of its wave, unless an emergency may pass', () => {
  const inventory: Freeze = {
    id: 'inventory',
    name: { zh: '盘点', en: 'Inventory' },
    when: { kind: 'span', from: '2026-01-06', to: '2026-01-09' },
    emergency: true,
  };
  const sites = [canary, second, aSite('bohai-c', { schedule: { freezes: [inventory] } })];
  expect(forecast({}, { sites })[1]).toBe('01-06T22:00 01-10T00:00');
  const emergency = { risk: 'emergency', approvals: { passFreeze: 'fleet' } } as const;
  expect(forecast(emergency, { sites })[1]).toBe('01-06T22:00 01-06T22:00');
});

test('a wave without any window has no date', () => {
  const never = aSite('acme-b', { schedule: { windows: { timeZone: 'UTC', weekly: [], extra: [] } } });
  expect(forecast({}, { sites: [canary, never] })).toEqual(['01-05T22:00 01-05T22:00', undefined]);
});
