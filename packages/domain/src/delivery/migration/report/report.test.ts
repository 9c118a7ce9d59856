import { expect, test } from 'vitest';
import { textHash } from '../../../platform/hash/text.ts';
import { iso } from '../../../time/iso.ts';
import { planHash } from '../plan/hash.ts';
import { reportText } from './hash.ts';
import { proveReport } from './prove.ts';
import { latestRuleCounts } from './rule-counts.ts';
import type { LaterWrites, Measured } from './rules.ts';
import { aReconciliation } from './testing/a-reconciliation.ts';
import {
  after,
  aReport,
  event,
  requiringPlan,
  signedLoad,
  someMeasured,
  someSources,
  wellRun,
} from './testing/a-run.ts';

test('a run that went well: each number from where it was written down', () => {
  const report = aReport();
  expect(report).toMatchObject({
    no: 'M-1001',
    title: 'acme-2026',
    state: 'closed',
    asOf: iso(after(120)),
    rehearsals: [{ number: 1, rows: 90, verdict: 'passed', tookMs: 300_000 }],
    ledger: {
      tables: [{ name: 'items', read: 100, written: 98, quarantined: 1, merged: 1, balanced: true }],
      total: { read: 100, balanced: true },
    },
    quarantine: [
      { table: 'items', rule: 'name.none', state: 'waived', rows: 1, why: 'stays in the archive' },
    ],
    approvals: [
      {
        no: 'M-1001.load.1',
        state: 'executing',
        signatures: [{ by: { name: '邱敏' }, meaning: 'approved' }],
      },
    ],
    cutovers: [{ attempt: 1, by: 'lei', downtimeMs: 2_200 }],
    mapping: [{ name: 'items', to: ['item', 'lot'], columns: 8 }, { name: 'units' }],
  });
  expect(report.deeds.map(({ kind, by }) => [kind, by])).toEqual([
    ['opened', 'ann'],
    ['started', 'ann'],
    ['paused', 'lei'],
    ['resumed', 'lei'],
    ['cutover-called', 'lei'],
  ]);
});

test('what users wrote after the cut-over stands by table at the end, before that as the run has heard of it', () => {
  expect(aReport()).not.toHaveProperty('laterWrites');
  const reverse = { startedAt: 1, until: 2, applied: 5, caughtUp: true, carried: 3, held: 0, listed: 2 };
  const { run, measured } = someSources();
  const heard = { run: { ...run, reverse } };
  expect(aReport(heard).laterWrites).toEqual([
    { state: 'carried', rows: 3 },
    { state: 'listed', rows: 2 },
  ]);
  const later: LaterWrites[] = [{ table: 'items', state: 'held', rows: 1 }];
  const counted: Measured = {
    load: 'load',
    part: 'later-writes',
    table: '',
    at: after(119),
    checks: [],
    later,
  };
  expect(aReport({ ...heard, measured: [...measured, counted] }).laterWrites).toEqual(later);
});

test('a phase takes what it took, without the time it was paused', () => {
  const load = aReport().phases.find(({ phase }) => phase === 'load');
  expect(load).toMatchObject({ plannedMs: 3_600_000, tookMs: 70 * 60_000, pausedMs: 600_000, late: false });
});

test('a requirement is met only where all that shows it has passed; one that nothing shows is for a person', () => {
  expect(aReport().requirements.map(({ id, verdict }) => [id, verdict])).toEqual([
    ['items', 'passed'],
    ['trained', null],
  ]);
  const unmeasured = someMeasured().filter(({ part }) => part !== 'invariants');
  expect(aReport({ measured: unmeasured }).requirements[0]).toMatchObject({ verdict: 'skipped' });
});

test('what an edit voided, an abort withdrew, or nobody decided, says so', () => {
  const asked = event(9, 'approval-requested', { data: { approval: 'M-1001.load.1' } });
  const opening = wellRun().slice(0, 3);
  const stateAfter = (...more: Parameters<typeof event>[]) =>
    aReport({ events: [...opening, asked, ...more.map((one) => event(...one))] }).approvals[0]?.state;
  expect(stateAfter()).toBe('pending');
  expect(stateAfter([10, 'abort-called', { by: 'lei', reason: 'no' }], [11, 'aborted'])).toBe('withdrawn');
  expect(
    stateAfter([10, 'approval-decided', { data: { approval: 'M-1001.load.1', outcome: 'rejected' } }]),
  ).toBe('rejected');
});

test('rows that were left out name the approval that allowed it, and it stands among the others', () => {
  const waiver = { ...signedLoad(), no: 'M-1001.rows-1.1', gate: 'rows-1', state: 'approved' as const };
  const measured = someMeasured().map(({ held, ...one }) => ({
    ...one,
    ...(held ? { held: held.map((rows) => ({ ...rows, approval: waiver.no })) } : {}),
  }));
  const { approvals, quarantine } = aReport({ measured, approvals: [waiver] });
  expect(quarantine).toMatchObject([{ state: 'waived', approval: waiver.no }]);
  expect(approvals).toMatchObject([{ no: waiver.no, state: 'approved', signatures: [{ role: 'qa' }] }]);
});

test('an accepted risk names its evidence and who signed for it', () => {
  const data = { finding: 'L3.balance', approval: 'M-1001.load.1' };
  const events = [
    ...wellRun().slice(0, 4),
    event(3, 'blocked', {
      reason: 'broken by 2 rows',
      data: { step: 'verifyInvariants', finding: 'L3.balance' },
    }),
    event(5, 'risk-accepted', { by: 'lei', data }),
  ];
  expect(aReport({ events }).risks).toEqual([
    {
      ...data,
      evidence: 'broken by 2 rows',
      at: iso(after(5)),
      signedBy: [{ id: 'qiu', name: '邱敏' }],
    },
  ]);
});

test('a requirement that did not pass says by which approvals that was accepted, and only where all of it was', () => {
  const measured = someMeasured().map((one) =>
    one.part === 'invariants'
      ? { ...one, checks: one.checks.map((check) => ({ ...check, verdict: 'failed' as const })) }
      : one,
  );
  const accepting = (finding: string) => [
    ...wellRun(),
    event(60, 'risk-accepted', { by: 'lei', data: { finding, approval: 'M-1001.risk-1.1' } }),
  ];
  const [met] = aReport({ measured, events: accepting('L3.balance') }).requirements;
  expect(met).toMatchObject({ verdict: 'failed', accepted: ['M-1001.risk-1.1'] });
  const [open] = aReport({ measured, events: accepting('L3.other') }).requirements;
  expect(open).not.toHaveProperty('accepted');
});

test('a run that goes on is an interim report as of now', () => {
  const events = wellRun().slice(0, 5);
  expect(aReport({ events })).toMatchObject({ state: 'interim', asOf: iso(after(500)), cutovers: [] });
});

test('an edited plan is another version; the report follows the newest', () => {
  const plan = requiringPlan();
  const next = { ...plan, name: 'acme-again' };
  const data = { old: planHash(plan), new: planHash(next), version: 2 };
  const events = [
    ...wellRun(plan).slice(0, 3),
    event(7, 'plan-edited', { by: 'ann', reason: 'grams', data }),
  ];
  const plans = new Map([plan, next].map((one) => [planHash(one), one]));
  const report = aReport({ events, plans });
  expect(report.title).toBe('acme-again');
  expect(report.plans).toMatchObject([{ version: 1 }, { version: 2, reason: 'grams', by: 'ann' }]);
  expect(() => aReport({ events, plans: new Map() })).toThrow(/is not there/);
});

test('the same sources are the same text, whatever the order of its fields', () => {
  const { no, ...rest } = aReport();
  expect(textHash(reportText({ ...rest, no }))).toBe(textHash(reportText(aReport())));
});

test('nothing differs from itself, also when measured later', () => {
  const later = someMeasured().map((one) => ({ ...one, at: one.at + 1 }));
  expect(proveReport(aReport(), someSources(), later)).toEqual([]);
});

test('a report that an earlier release worded differently is proven by its numbers', () => {
  const saying = (evidence) =>
    someMeasured().map((one) => ({ ...one, checks: one.checks.map((check) => ({ ...check, evidence })) }));
  const measured = saying('64 checksums over 98 rows of items agree');
  const prove = (evidence) => proveReport(aReport({ measured }), someSources({ measured }), saying(evidence));
  expect(prove('All 64 checksums match (98 rows of items).')).toEqual([]);
  expect(prove('All 64 checksums match (97 rows of items).').map(({ path }) => path)).toContain(
    '/verification/tables/items/checks/checksum/evidence',
  );
});

test('an earlier release’s accounting is proven by its sums, although today’s explains them differently', () => {
  const { totals, ...accounting } = aReconciliation();
  const head = { load: 'load', table: '', at: 1, checks: [] };
  const parts = (total, more = {}) => [
    { ...head, part: 'totals', totals: [total] },
    { ...head, part: 'accounting', accounting: { ...accounting, ...more } },
  ];
  const measured = [...someMeasured(), ...parts(totals[0])];
  const amounts = { confirmed: 1, excluded: 0, unconfirmed: 0 };
  const prove = (total) =>
    proveReport(aReport({ measured }), someSources({ measured }), parts(total, { amounts, rows: [] }));
  expect(prove({ ...totals[0], explained: [] })).toEqual([]);
  expect(prove({ ...totals[0], sum: { ...totals[0].sum, target: '0' } })).not.toEqual([]);
});

test('a number that was changed anywhere is named by its place, with both values', () => {
  const report = aReport();
  const [items] = report.ledger.tables;
  const [cutover] = report.cutovers;
  if (!items || !cutover) throw new Error('the report is empty');
  const forged = {
    ...report,
    ledger: { ...report.ledger, tables: [{ ...items, written: 99 }] },
    cutovers: [{ ...cutover, downtimeMs: 200 }],
  };
  expect(proveReport(forged, someSources(), [])).toEqual([
    { path: '/cutovers/1/downtimeMs', reported: 200, recomputed: 2_200 },
    { path: '/ledger/tables/items/written', reported: 99, recomputed: 98 },
  ]);
});

test('what the databases say otherwise now is named, with the check that says so', () => {
  const [invariants, items, rehearsal] = someMeasured();
  if (!invariants || !items || !rehearsal) throw new Error('nothing was measured');
  const rows = { read: 100, written: 97, quarantined: 2, merged: 1 };
  const checks = items.checks.map((check) => ({ ...check, verdict: 'failed' as const }));
  const found = proveReport(aReport(), someSources(), [invariants, { ...items, rows, checks }]);
  expect(found.map(({ path }) => path)).toEqual([
    '/ledger/tables/items/quarantined',
    '/ledger/tables/items/written',
    '/ledger/total/quarantined',
    '/ledger/total/written',
    '/requirements/items/verdict',
    '/verification/tables/items/checks/counts/verdict',
    '/verification/tables/items/checks/checksum/verdict',
    '/verification/tables/items/verdict',
  ]);
});

test('what each rule did to the values stands by table and column, and a count that is wrong or gone is named', () => {
  const report = aReport();
  const [held, trim, old] = report.rules ?? [];
  if (!held || !trim || !old) throw new Error('no rule was counted');
  expect([held, trim, old]).toEqual([
    { table: 'items', rule: 'name.none', column: 'name', fixed: 0, warned: 0, rejected: 1 },
    { table: 'items', rule: 'trim', column: 'name', fixed: 12, warned: 0, rejected: 0 },
    { table: 'items', rule: 'old', column: '', fixed: 0, warned: 3, rejected: 0 },
  ]);
  const forged = { ...report, rules: [held, { ...trim, fixed: 2 }] };
  expect(proveReport(forged, someSources(), [])).toEqual([
    { path: '/rules/items.trim.name/fixed', reported: 2, recomputed: 12 },
    { path: '/rules/items.old', reported: null, recomputed: old },
  ]);
  const now = someMeasured().map((one) => ({ ...one, ...(one.load === 'load' ? { rules: [] } : {}) }));
  expect(proveReport(report, someSources(), now).map(({ path }) => path)).toContain('/rules/items.trim.name');
});

test('what the source held stands by table and column, and a figure that was changed is named', () => {
  const [items] = aReport().profile ?? [];
  if (!items) throw new Error('the source was not profiled');
  expect(items).toMatchObject({
    table: 'items',
    rows: 100,
    orphans: 4,
    columns: [{ range: [1, 2_000] }, { nulls: 7 }],
  });
  const columns = items.columns.map((one) => ({ ...one, nulls: 0 }));
  expect(
    proveReport({ ...aReport(), profile: [{ ...items, columns }] }, someSources(), someMeasured()),
  ).toEqual([{ path: '/profile/items/columns/fname/nulls', reported: 0, recomputed: 7 }]);
});

test('a report from before rules were counted is proven without them', () => {
  const measured = someMeasured()
    .filter(({ part }) => part !== 'profile')
    .map(({ rules: _, ...one }) => one);
  const before = aReport({ measured });
  expect(before).not.toHaveProperty('rules');
  expect(before).not.toHaveProperty('profile');
  expect(proveReport(before, someSources({ measured }), someMeasured())).toEqual([]);
});

test('whoever signs sees the counts of the load, and before it those of the last rehearsal', () => {
  const [, load, first] = someMeasured();
  if (!load || !first) throw new Error('nothing was measured');
  const tenth = { ...first, load: 'rehearsal-10', rules: [] };
  expect(latestRuleCounts([first, load])).toMatchObject({ load: 'load', items: { length: 3 } });
  expect(latestRuleCounts([first])).toMatchObject({ load: 'rehearsal-1', items: [{ fixed: 11 }] });
  expect(latestRuleCounts([tenth, { ...first, load: 'rehearsal-9' }])).toEqual({
    load: 'rehearsal-10',
    items: [],
  });
  expect(latestRuleCounts([])).toBeUndefined();
});

test('words that were erased from the trail are no difference; words that were changed are', () => {
  const erased = someSources().events.map((one) => ('reason' in one ? { ...one, reason: null } : one));
  expect(proveReport(aReport(), someSources({ events: erased }), [])).toEqual([]);
  const changed = someSources().events.map((one) => ('reason' in one ? { ...one, reason: 'other' } : one));
  expect(proveReport(aReport(), someSources({ events: changed }), [])).toMatchObject([
    { recomputed: 'other' },
  ]);
});
