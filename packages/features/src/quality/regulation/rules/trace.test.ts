import { expect, test } from 'vitest';
import type { Regulation } from '../rules.ts';
import { type RegulationFacts, traceRegulation, warningDue } from './trace.ts';

const regulation: Regulation = {
  tenant: 'north',
  id: 'udi-3',
  title: { zh: 'UDI 三期', en: 'UDI, phase 3' },
  source: 'NMPA 2026/117',
  effectiveOn: '2026-06-01',
  release: { product: 'erp', version: '1.3.0' },
  changes: [{ customer: 'acme', no: 'C-1' }],
  documents: [{ id: 'manual', title: 'Manual', owner: 'li.wei' }],
  reading: { course: 'regulation-udi-3', people: ['li.wei', 'wu.tao'] },
  author: { id: 'lei', name: 'Lei' },
  openedAt: 0,
  rev: 1,
};
const site = (id: string, version?: string) => ({
  id,
  customer: 'acme',
  ...(version === undefined ? {} : { installed: [{ product: 'erp', version }] }),
});
const facts = (over: Partial<RegulationFacts> = {}): RegulationFacts => ({
  sites: [site('shanghai', '1.3.0'), site('suzhou', '1.2.9'), site('office')],
  changes: new Map([['C-1', 'closed']]),
  readers: new Set(['li.wei']),
  ...over,
});
const at = (text: string): number => Date.parse(`${text}+08:00`);
const spring = at('2026-04-01T00:00:00');

test('what is open is counted: sites without the release, documents, readers', () => {
  const { sites, reading, open, clock } = traceRegulation(regulation, facts(), spring);
  expect(sites.map(({ site: id, release, adopted }) => [id, release, adopted])).toEqual([
    ['shanghai', 'installed', true],
    ['suzhou', 'missing', false],
    ['office', undefined, true],
  ]);
  expect(reading).toEqual([
    { person: 'li.wei', read: true },
    { person: 'wu.tao', read: false },
  ]);
  expect([open, clock.state]).toEqual([3, 'running']);
});

test('no site has adopted it while the change of its customer is not closed', () => {
  for (const changes of [new Map([['C-1', 'verifying']]), new Map()] as RegulationFacts['changes'][])
    expect(traceRegulation(regulation, facts({ changes }), spring).sites.some(({ adopted }) => adopted)).toBe(
      false,
    );
});

test('the clock is met by what was complete before the day, and breached from its first moment in China', () => {
  const done = { at: spring, by: 'li.wei', note: 'sent' };
  const documents = regulation.documents.map((one) => ({ ...one, done }));
  const all = facts({ sites: [site('shanghai', '1.4.0')], readers: new Set(['li.wei', 'wu.tao']) });
  const state = (of: Partial<Regulation>, now: string) =>
    traceRegulation({ ...regulation, documents, ...of }, all, at(now)).clock.state;
  expect(state({}, '2026-05-31T23:59:59')).toBe('met');
  expect(state({}, '2026-06-01T00:00:00')).toBe('breached');
  expect(state({ completedAt: spring }, '2026-07-01T00:00:00')).toBe('met');
});

test('each threshold is warned of once, and one that was slept through with the next', () => {
  const due = (now: string, warnedDays?: number) =>
    warningDue({ ...regulation, ...(warnedDays === undefined ? {} : { warnedDays }) }, at(now));
  expect(due('2026-02-01T00:00:00')).toBeUndefined();
  expect(due('2026-03-05T00:00:00')).toBe(90);
  expect(due('2026-03-05T00:00:00', 90)).toBeUndefined();
  expect(due('2026-05-28T00:00:00', 90)).toBe(7);
  expect(due('2026-06-01T00:00:00', 7)).toBe(0);
  expect(due('2027-06-01T00:00:00', 0)).toBeUndefined();
});
