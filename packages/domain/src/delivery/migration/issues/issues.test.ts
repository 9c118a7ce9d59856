import { expect, test } from 'vitest';
import { planHash } from '../plan/hash.ts';
import { requiringPlan } from '../report/testing/a-run.ts';
import { openRun } from '../run/open.ts';
import type { Blocker, MigrationRecord } from '../run/rules.ts';
import { issuesIn, requirementsIn } from './rules.ts';

const run = (over: Partial<MigrationRecord> = {}): MigrationRecord => {
  const plan = requiringPlan();
  const ids = { tenant: 'north', customer: 'acme', no: 'M-7', workflowId: 'w', requestId: 'r' };
  const opening = { ...ids, plan, planHash: planHash(plan), author: { id: 'ann', name: 'Ann' } };
  return { ...openRun(opening, 0).record, ...over };
};
const blocker = (over: Partial<Blocker>): Blocker => ({
  step: 'verifyTable',
  reason: 'rows are held back',
  since: 0,
  waivable: true,
  ...over,
});

test('one finding in several tables is one issue that names them all', () => {
  const blockers = ['items', 'lots'].map((table) => blocker({ table, finding: 'L0.held-back' }));
  const [issue, ...more] = issuesIn(run({ blockers }));
  expect(more).toEqual([]);
  expect(issue).toMatchObject({ kind: 'finding', about: 'L0.held-back', urgent: false });
  expect(issue?.description).toMatch(/items: rows are held back\nlots: rows are held back/);
});

test('what has no finding is named by its step; while the old system stands still it is urgent', () => {
  const blockers = [blocker({ step: 'copy', table: 'items' }), blocker({ step: 'unflip' })];
  expect(issuesIn(run({ blockers, phase: 'smoke' }))).toMatchObject([
    { about: 'copy', urgent: true },
    { about: 'unflip', urgent: true },
  ]);
});

test('a phase is late until it ends', () => {
  const late = { phase: 'load', plannedMs: 60_000, startedAt: 0, pausedMs: 0, lateAt: 60_000 } as const;
  expect(issuesIn(run({ phases: [late] }))).toMatchObject([{ kind: 'late', about: 'load' }]);
  expect(issuesIn(run({ phases: [{ ...late, endedAt: 70_000 }] }))).toEqual([]);
});

test('a run that is over has no open issue', () => {
  const blockers = [blocker({ finding: 'x' })];
  expect(issuesIn(run({ blockers, outcome: 'aborted' }))).toEqual([]);
});

test('each requirement of the plan is one, in the words of both languages', () => {
  const [items, trained] = requirementsIn({ no: 'M-7' }, requiringPlan());
  expect(items).toMatchObject({ about: 'items', title: 'M-7 物料完整 / All items are there' });
  expect(items?.description).toContain('shown by items, balance');
  expect(trained?.description).toContain('For a person to judge');
});

test.each([
  [
    { finding: 'L3.new-ids.ar.debtor_no' },
    '引用的记录不存在 / Rehearsal blocked: referenced records are missing (ar.debtor_no)',
  ],
  [
    { finding: 'L0.held-back', table: 'items' },
    '有数据被隔离 / Rehearsal blocked: rows are quarantined (items)',
  ],
  [{}, '步骤执行失败 / Rehearsal blocked: a step failed'],
])('the title of %j names the phase and the cause', (over, title) => {
  const [issue] = issuesIn(run({ phase: 'rehearsal', blockers: [blocker(over)] }));
  expect(issue?.title).toBe(`M-7 演练受阻：${title}`);
});
