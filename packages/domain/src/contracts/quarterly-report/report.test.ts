import { expect, test } from 'vitest';
import type { MetricId } from '../metrics/rules.ts';
import { quarterlyReport } from './report.ts';
import type { ChangeFact, DrawFact, PromiseFact, QuarterFacts, TicketFact } from './rules.ts';
import { someFacts } from './testing/facts.ts';
import { told } from './testing/stories.ts';
import { ticketFact } from './ticket-fact.ts';

const day = 86_400_000;
const at = 50 * day;

const figure = (metric: MetricId, over: Partial<QuarterFacts>) =>
  quarterlyReport(someFacts(over)).figures.find((one) => one.metric === metric);

const aPromise = (outcome: PromiseFact['outcome'], i = 0): PromiseFact => ({
  ticket: `T-${1_001 + i}`,
  module: 'inventory',
  level: 'P1',
  kind: 'sla',
  clock: 'response',
  outcome,
  dueAt: at + i,
  overrunMs: outcome === 'breached' ? 60_000 : 0,
});

const rolledBack = (result: 'equal' | 'different' | 'unknown', i: number): ChangeFact => ({
  no: `C-${1_001 + i}`,
  state: 'rolled-back',
  risk: 'normal',
  endedAt: at,
  rollback: { at, result },
});

test('20 due and 4 broken is 80, and the broken ones are listed by their due instants', () => {
  const promises = Array.from({ length: 20 }, (_, i) => aPromise(i % 5 === 0 ? 'breached' : 'met', 20 - i));
  const report = quarterlyReport(someFacts({ promises }));
  expect(report.attainment).toMatchObject([{ level: 'P1', due: 20, met: 16, breached: 4, pct: 80 }]);
  expect(report.breaches.map(({ ticket }) => ticket)).toEqual(['T-1006', 'T-1011', 'T-1016', 'T-1021']);
  expect(figure('sla-attainment', { promises })).toMatchObject({ value: 80, of: { part: 16, whole: 20 } });
});

test('2 of 3 rollbacks is 66.666; one nobody could measure is no success', () => {
  const changes = (['equal', 'equal', 'unknown'] as const).map(rolledBack);
  expect(figure('rollback-success-rate', { changes })).toMatchObject({
    value: 66.666,
    evidence: ['C-1001', 'C-1002', 'C-1003'],
  });
  expect(figure('change-success-rate', { changes })?.value).toBe(0);
});

test('lead times run to the close of a change; one taken back, or of a report before they were told, has none', () => {
  const closed = (i: number, days: number): ChangeFact => ({
    no: `C-${1_001 + i}`,
    state: 'closed',
    risk: 'normal',
    askedAt: at - days * day,
    endedAt: at,
  });
  const changes = [
    closed(0, 1),
    closed(1, 2),
    closed(2, 9),
    { ...rolledBack('equal', 3), askedAt: at - day },
  ];
  const { askedAt: _, ...untold } = closed(4, 1);
  const figured = figure('change-lead-time', { changes: [...changes, untold] });
  expect(figured).toMatchObject({
    value: 4 * day,
    evidence: ['C-1001', 'C-1002', 'C-1003'],
    spread: { count: 3, median: 2 * day, p90: 9 * day },
  });
  expect(figure('change-lead-time', {})).toMatchObject({ value: null, missing: 'nothing-due' });
});

test('where nothing took place there is no figure, and no data is not the same as nothing', () => {
  expect(figure('sla-attainment', { promises: [aPromise('running')] })).toMatchObject({
    value: null,
    missing: 'nothing-due',
  });
  expect(figure('rollback-success-rate', {})).toMatchObject({ value: null, missing: 'nothing-due' });
  expect(figure('satisfaction', {})).toMatchObject({ value: null, missing: 'not-measured' });
});

test('time spent waiting for the customer is nobody’s to solve in', () => {
  const story = told({}, [
    { kind: 'opened', at },
    { kind: 'resumed', at: at + 3_000, data: { on: 'customer', heldMs: 2_000 } },
    { kind: 'resolved', at: at + 10_000 },
    { kind: 'reopened', at: at + 20_000 },
    { kind: 'resolved', at: at + 25_000 },
  ]);
  const tickets = [ticketFact(story, 100 * day) ?? expect.fail('the ticket is not there')];
  expect(figure('resolution-time', { tickets })?.value).toBe(13_000);
});

test('faults are shown by class and module; questions are none', () => {
  const tickets = (['incident', 'alert', 'question'] as const).flatMap(
    (type, i) =>
      ticketFact(
        told({ no: `T-${i}`, type, module: i === 1 ? 'gl' : 'udi' }, [
          { kind: 'opened', at },
          ...(i === 0 ? [{ kind: 'triaged' as const, at: at + 1, data: { class: 'code' } }] : []),
        ]),
        100 * day,
      ) ?? [],
  );
  const { faults } = quarterlyReport(someFacts({ tickets }));
  expect(faults.byClass.map(({ key }) => key)).toEqual(['code', 'unclassified']);
  expect(faults.byModule.map(({ key }) => key)).toEqual(['gl', 'udi']);
});

const aTicket = (over: Partial<TicketFact> = {}): TicketFact => ({
  no: 'T-1001',
  type: 'incident',
  module: 'inventory',
  level: 'P1',
  openedAt: at,
  solutions: [],
  waitedMs: 0,
  asked: 0,
  ...over,
});

test('what tickets of the period used has its list price, hours by the part of an hour, against the fee of a quarter', () => {
  const drawn: (DrawFact | undefined)[] = [
    { service: 'customization', unit: 'hours', units: 5_400_000, rate: 80_000 },
    { service: 'customization', unit: 'hours', units: 3_600_000, rate: 80_000 },
    { service: 'training', unit: 'days', units: 3, rate: 300_000 },
    { service: 'desk', unit: 'unlimited', units: 1 },
    undefined,
  ];
  const tickets = drawn.map((one, i) => aTicket({ no: `T-${i}`, ...(one ? { drawn: one } : {}) }));
  const before = aTicket({
    no: 'T-9',
    openedAt: 0,
    drawn: { service: 'training', unit: 'days', units: 1, rate: 5 },
  });
  expect(quarterlyReport(someFacts({ tickets: [...tickets, before] })).worth).toEqual({
    lines: [
      { service: 'training', unit: 'days', units: 3, rate: 300_000, amount: 900_000 },
      { service: 'customization', unit: 'hours', units: 9_000_000, rate: 80_000, amount: 200_000 },
    ],
    total: 1_100_000,
    fee: 12_000_000,
  });
  expect(figure('services-used', { tickets })).toMatchObject({
    value: 1_100_000,
    evidence: ['T-0', 'T-1', 'T-2'],
  });
});

test('promises add up the same by month, level, module and group', () => {
  const promises = [
    aPromise('met'),
    { ...aPromise('breached'), module: 'gl', group: 'core', dueAt: 95 * day },
  ];
  expect(quarterlyReport(someFacts({ promises: [...promises, aPromise('running')] })).kept).toEqual({
    month: [
      { key: '1970-02', due: 1, met: 1, pct: 100 },
      { key: '1970-04', due: 1, met: 0, pct: 0 },
    ],
    level: [{ key: 'P1', due: 2, met: 1, pct: 50 }],
    module: [
      { key: 'gl', due: 1, met: 0, pct: 0 },
      { key: 'inventory', due: 1, met: 1, pct: 100 },
    ],
    group: [
      { key: '', due: 1, met: 1, pct: 100 },
      { key: 'core', due: 1, met: 0, pct: 0 },
    ],
  });
});

test('the fee moves by the formula of the contract, and by none where there is none', () => {
  const promises = [aPromise('met'), aPromise('met'), aPromise('breached')];
  const { contract } = someFacts();
  const bands = [{ milliPct: -2_000 }, { from: 95, milliPct: 0 }];
  const feeAdjustment = { terms: [{ id: 'kept', metric: 'sla-attainment' as const, bands }] };
  const report = quarterlyReport(someFacts({ promises, contract: { ...contract, feeAdjustment } }));
  expect(report.feeAdjustment).toMatchObject({
    steps: [{ milliPct: -2_000, by: { value: 66.666, below: 95 } }],
    change: -960_000,
    next: 47_040_000,
  });
  expect(quarterlyReport(someFacts({ promises }))).not.toHaveProperty('feeAdjustment');
});

test('void, waived and reversed credits cost nothing', () => {
  const credits = (['proposed', 'void', 'applied', 'waived', 'reversed'] as const).map((state, i) => ({
    id: `T-1.${i}.late`,
    ticket: 'T-1',
    clause: 'late',
    state,
    amount: 100,
    currency: 'CNY',
  }));
  expect(figure('service-credits', { credits })).toMatchObject({
    value: 200,
    currency: 'CNY',
    evidence: ['T-1.0.late', 'T-1.2.late'],
  });
});
