import { expect, test } from 'vitest';
import { openUpgrade } from '../run/open.ts';
import type { SiteRollback, SiteUpgrade } from '../site/rules.ts';
import { aPlan } from '../testing/a-plan.ts';
import { aSite } from '../testing/a-site.ts';
import { rollbackMetrics, upgradeReport } from './report.ts';

const back = (over: Partial<SiteRollback>): Pick<SiteUpgrade, 'rollback'> => ({
  rollback: {
    cause: 'gate',
    reason: 'a column is missing',
    calledAt: 1,
    begun: ['install'],
    fromService: false,
    now: false,
    endedAt: 2,
    verdict: 'passed',
    ...over,
  },
});

test('the success rate counts verified rollbacks, ignores rehearsals and needs an attempt', () => {
  expect(rollbackMetrics([{}, back({ cause: 'rehearsed' })])).toEqual({
    attempted: 0,
    verified: 0,
    successPct: null,
  });
  const tried = [back({}), back({}), back({ verdict: 'inconclusive' })];
  expect(rollbackMetrics(tried)).toEqual({ attempted: 3, verified: 2, successPct: 66.666 });
});

test('a rollback still counts after a retry; a running one does not count yet', () => {
  const first = back({}).rollback;
  const { endedAt: _, verdict: __, ...underWay } = first ?? { cause: 'gate', reason: '', calledAt: 1 };
  const again = { rollbacks: first ? [first] : [], outcome: 'done' } as const;
  expect(rollbackMetrics([again])).toEqual({ attempted: 1, verified: 1, successPct: 100 });
  const open = { rollback: { ...underWay, begun: [], fromService: false, now: false } };
  expect(rollbackMetrics([open]).attempted).toBe(0);
  // A rollback abandoned by a person counts as unsuccessful.
  expect(rollbackMetrics([{ ...open, outcome: 'failed' }])).toMatchObject({ attempted: 1, verified: 0 });
});

test('each site says which version it has, and only where that was proven', () => {
  const { record } = openUpgrade(
    {
      tenant: 'north',
      no: 'U-1',
      plan: aPlan(),
      planHash: 'a',
      author: { id: 'ann', name: 'Ann' },
      workflowId: 'upgrade/north/U-1',
      requestId: 'test',
    },
    0,
  );
  const sites = [
    aSite({ site: 'staging', wave: 0, outcome: 'rolled-back', ...back({ cause: 'rehearsed' }) }),
    aSite({ site: 'a', outcome: 'done', begun: ['install'] }),
    aSite({ site: 'b', outcome: 'rolled-back', ...back({}) }),
    aSite({ site: 'c', outcome: 'failed', downSince: 1, ...back({ verdict: 'failed' }) }),
    aSite({ site: 'd', outcome: 'skipped' }),
  ];
  const report = upgradeReport(record, sites, [], []);
  expect(report.reported.map(({ site, version }) => [site, version])).toEqual([
    ['a', '1.1.0'],
    ['b', '1.0.0'],
    ['c', undefined],
    ['d', '1.0.0'],
  ]);
  expect(report.reported.map(({ downSince }) => downSince)).toEqual([undefined, undefined, 1, undefined]);
  expect(report).toMatchObject({ state: 'interim', rehearsal: { site: 'staging' } });
  expect(report.rollbacks).toMatchObject({ attempted: 2, verified: 1, successPct: 50 });
});

test('a late restore that an earlier release did not count is reported as an unknown loss', () => {
  const { record } = openUpgrade({ no: 'U-1', plan: aPlan(), author: { id: 'ann' } }, 0);
  const steps = [{ id: 'snapshot', stage: 'snapshot', verdict: 'passed', undoneAt: 9 }];
  const sites = [
    aSite({ site: 'late', steps, ...back({ fromService: true }) }),
    aSite({ site: 'offline', steps, ...back({ fromService: false }) }),
    aSite({ site: 'counted', steps, ...back({ fromService: true, guard: 'count' }) }),
  ];
  expect(upgradeReport(record, sites, [], []).losses).toMatchObject([
    { site: 'late', unknown: [expect.any(String)] },
  ]);
});

test('a failed site has the old version only if its latest rollback measured it', () => {
  const { record } = openUpgrade({ no: 'U-1', plan: aPlan(), author: { id: 'ann' } }, 0);
  const steps = [{ id: 'site.version', stage: 'rollback', verdict: 'passed', at: 2 }];
  const sites = [back({}), back({ calledAt: 3 }), { ...back({}), begun: ['install'] }].map((over) =>
    aSite({ outcome: 'failed', steps, ...over }),
  );
  expect(upgradeReport(record, sites, [], []).reported.map(({ version }) => version)).toEqual([
    '1.0.0',
    undefined,
    undefined,
  ]);
});

test.each([
  [{}, undefined],
  [{ breakGlass: {} }, 'pending'],
  [{ retrospective: { overdueAt: 1 } }, 'overdue'],
  [{ breakGlass: { review: { verdict: 'approve' } } }, 'approved'],
  [{ breakGlass: { review: { verdict: 'reject' } } }, 'rejected'],
])('an emergency approval is reported with its review: %j', (emergency, state) => {
  const { record } = openUpgrade({ no: 'U-1', plan: aPlan(), author: { id: 'ann' } }, 0);
  const signed = { no: 'A', policy: {}, signatures: [], ...emergency };
  const { approvals } = upgradeReport(record, [aSite({ approvals: [{ no: 'A' }] })], [signed], []);
  expect(approvals.map(({ emergencyReview }) => emergencyReview)).toEqual([state]);
});

test.each([
  [true, 0],
  [false, 1],
])('a counted loss is not reported as discarded while its first copy is due (%s)', (isDue, count) => {
  const { record } = openUpgrade(
    { tenant: 't', no: 'U-1', plan: aPlan(), planHash: 'h', author: { id: 'a', name: 'A' } },
    0,
  );
  const loss = { since: 0, countedAt: 1, tables: [{ name: 'lot', before: 1, now: 2 }], unknown: [] };
  const site = aSite(back({ endedAt: undefined, loss, copy: { isDue } }));
  expect(upgradeReport(record, [site], [], []).losses).toHaveLength(count);
});
