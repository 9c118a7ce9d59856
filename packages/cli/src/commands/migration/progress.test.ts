import { widthOf } from '@perennial/cli-kit/output/fit';
import { bar } from '@perennial/cli-kit/output/live';
import { expect, test } from 'vitest';
import { rendered } from '../../testing/terminal.ts';
import { renderMigration, renderMigrationLine } from './progress.ts';

const sheet = (progress: object, locale?: 'zh-CN', screen?: object): string =>
  rendered(() => renderMigration(progress, { state: 'live', screen }), locale);
const share = {
  rows: 1_000_000,
  read: 453_000,
  written: 452_000,
  quarantined: 7,
  merged: 0,
  done: 0.453,
  rate: 87_000,
  leftMs: 6_287,
};
const items = { ...share, name: 'items', wave: 0, state: 'copying', verdict: null };
const run = {
  no: 'M-1001',
  title: 'Move Acme',
  state: 'running',
  phase: 'load',
  verdict: null,
  blockers: [],
  waitingFor: [],
  heldUp: [],
  total: share,
  tables: [items],
  phases: [{ phase: 'load', plannedMs: 28_800_000, elapsedMs: 600_000, lateness: 'in-time', ended: false }],
};

test.each([
  [null, '········'],
  [0, '░░░░░░░░'],
  [0.5, '████░░░░'],
  [1, '████████'],
])('a bar of %s', (done, start) => {
  expect(bar(done)).toHaveLength(24);
  expect([...bar(done)].filter((_, i) => i % 3 === 0).join('')).toBe(start);
});

test('what is nearly done is not shown as done', () => {
  const text = sheet({ ...run, total: { ...share, done: 0.999 } });
  expect(text).toContain('99.9%');
  expect(text).not.toContain('100.0%');
  expect(bar(0.999)).toMatch(/░$/);
});

test('a screen shows phase, total and tables with rows, rate and time left', () => {
  const [head, total, table] = sheet(run).split('\n');
  expect(head).toBe('M-1001 · Move Acme · load 10 min / 8 h · running');
  expect(total).toBe(
    'Total  ██████████░░░░░░░░░░░░░░  45.3%  453,000 / 1,000,000 · 87,000 rows/s · 6 s left · 7 quarantined',
  );
  expect(table).toMatch(/^items {2}█{10}/);
});

test('what is not known is not claimed', () => {
  const unknown = { ...share, rows: null, done: null, rate: 0, leftMs: null, quarantined: 0 };
  const [, total] = sheet({ ...run, total: unknown, tables: [] }).split('\n');
  expect(total).toBe(`Total  ${'·'.repeat(24)}    ?    453,000`);
});

test('what stands in the way, what is waited for and the cut-over stand below', () => {
  const blocker = { step: 'verify-table', table: 'items', reason: 'L1 differs\u001b[2J' };
  const cutover = { freezeAt: '2026-01-05T10:00:00+08:00', deadlineAt: '2026-01-05T12:00:00+08:00' };
  const late = { ...run.phases[0], lateness: 'late' };
  const reason = 'outside 22:00 to 06:00 the plan allows 2000 rows a second';
  const heldUp = ['items', 'lots'].map((table) => ({ table, reason }));
  const text = sheet({
    ...run,
    blockers: [blocker],
    waitingFor: ['M-1001.load.1'],
    cutover,
    phases: [late],
    heldUp,
  });
  expect(text.split('\n')[0]).toContain('late');
  expect(text.split('\n').slice(3)).toEqual([
    '! Blocked: verify-table items: L1 differs [2J',
    '! Awaiting approval: M-1001.load.1',
    `Stalled: items, lots: ${reason}`,
    'Freeze starts: 2026-01-05 10:00:00',
    'Back in service by: 2026-01-05 12:00:00',
  ]);
  expect(sheet({ ...run, heldUp }, 'zh-CN')).toContain(`进度受阻：items, lots：${reason}`);
  const over = { ...cutover, backOut: { reason: 'r', endedAt: '2026-01-05T10:01:00+08:00' } };
  expect(sheet({ ...run, cutover: over })).not.toContain('Back in service');
});

test('a small screen shows the tables that move and says how many it leaves out', () => {
  const tables = [
    ...Array.from({ length: 9 }, (_, i) => ({ ...items, name: `done-${i}`, state: 'copied', done: 1 })),
    { ...items, name: '物料主数据' },
  ];
  const lines = sheet({ ...run, tables }, 'zh-CN', { columns: 60, rows: 6 }).split('\n');
  expect(lines).toHaveLength(5);
  expect(lines[2]).toMatch(/^物料主数据/);
  expect(lines.at(-1)).toBe('… 另有 8 项未显示');
  for (const line of lines) expect(widthOf(line)).toBeLessThanOrEqual(60);
});

test('a line for a log holds all of it', () => {
  const line = renderMigrationLine({ ...run, verdict: 'passed' });
  expect(line).toBe(
    'M-1001  load  running  45.3%  453,000 / 1,000,000 · 87,000 rows/s · 6 s left · 7 quarantined · verification passed',
  );
  expect(line).not.toContain('\n');
});
