import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { type ApiDouble, apiDouble } from '../../testing/api-double.ts';
import { terminal } from '../../testing/terminal.ts';

let api: ApiDouble;
let cwd: string;
beforeAll(async () => {
  api = await apiDouble();
  cwd = mkdtempSync(join(tmpdir(), 'quarterly-'));
});
beforeEach(() => {
  api.seen.length = 0;
});
afterAll(async () => {
  rmSync(cwd, { recursive: true });
  await api.close();
});

const report = (...argv: string[]) => {
  const of = ['--intake', api.url, '--reporting', api.url, '--key', 'pk_test', '--lang', 'en'];
  return terminal({ cwd })(...of, 'report', ...argv);
};
const perennial = (...argv: string[]) => report('quarterly', ...argv);
const asked = ['--contract', 'acme-2026', '--period', '2026Q3'];

test('it is saved under the names it was asked by', async () => {
  api.reply({ body: { any: 'bytes' } });
  const { code, out } = await perennial(...asked);
  expect([code, out]).toEqual([0, 'Saved the report as acme-2026-2026Q3-en.pdf\n']);
  expect(api.seen.map(({ path }) => path)).toEqual([
    '/exports/quarterly.pdf?contract=acme-2026&period=2026Q3&lang=en',
  ]);
  expect(readFileSync(join(cwd, 'acme-2026-2026Q3-en.pdf'), 'utf8')).toContain('bytes');
});

test.each([
  ['2026-12-31T23:59:59+08:00', '2026-Q3', '2026-01-01'],
  ['2027-01-01T00:00:00+08:00', '2026-Q4', '2026-01-01'],
  ['2028-04-01T00:00:00+08:00', '2028-Q1', '2026-01-01'],
  ['2026-12-31T12:00:00+08:00', '2026-08-15..2026-11-14', '2026-02-15'],
])('at %s, last-quarter is %s', async (at, period, from) => {
  api.reply({ body: { from, to: '2028-12-31', timeZone: 'Asia/Shanghai' } }, { body: {} });
  const run = terminal({ cwd, now: () => Date.parse(at) });
  const command = 'report quarterly --contract acme --period last-quarter --lang en';
  const { out } = await run(
    '--intake',
    api.url,
    '--reporting',
    api.url,
    '--key',
    'pk_test',
    ...command.split(' '),
  );
  expect(out).toBe(`Saved the report as acme-${period}-en.pdf\n`);
});

test('sealing comes first, and where that is refused nothing is saved', async () => {
  api.reply({ status: 409, body: { code: 'report.early', status: 409, title: 'The period has not ended' } });
  const { code } = await perennial(...asked, '--seal', '--out', 'early.json');
  expect(code).toBe(5);
  expect(api.seen.map(({ path }) => path)).toEqual(['/v1/reports/quarterly']);
});

test('sending seals too, so --seal beside it asks for no signatures', async () => {
  api.reply({ body: {} }, { body: { any: 'bytes' } });
  expect((await perennial(...asked, '--send', '--seal')).code).toBe(0);
  expect(api.seen.map(({ path }) => path)).toEqual([
    '/v1/reports/quarterly/send',
    '/exports/quarterly.pdf?contract=acme-2026&period=2026Q3&lang=en',
  ]);
});

test('a report needs a contract and a period', async () => {
  expect((await perennial('--period', '2026Q3')).code).toBe(2);
  expect((await perennial('--contract', 'acme-2026')).code).toBe(2);
});

test('with every record behind its figures it is a workbook, as its name says', async () => {
  api.reply({ body: { any: 'bytes' } });
  expect((await perennial(...asked, '--out', 'q3.xlsx')).code).toBe(0);
  expect(api.seen[0]?.path).toContain('/exports/quarterly.xlsx?');
});

test('the terminal shows the figures, and the fee they lead to', async () => {
  const figures = [
    { metric: 'sla-attainment', value: 95, evidence: ['T-1001'] },
    { metric: 'satisfaction', value: null, missing: 'not-measured', evidence: [] },
  ];
  const feeAdjustment = {
    annual: { currency: 'CNY', amount: 1_000_000 },
    steps: [{ id: 'kept', milliPct: -1_500, by: { metric: 'sla-attainment', value: 95 } }],
    milliPct: -1_500,
    next: 985_000,
  };
  api.reply(
    { body: { result: { data: { report: { figures, feeAdjustment } } } } },
    { body: { result: { data: [{ figures: [{ metric: 'sla-attainment', value: 97.5 }] }] } } },
  );
  const { out } = await report('figures', ...asked);
  expect(out).toMatch(/sla-attainment +SLA attainment +95\.0 % +97\.5 % +↓ +1/);
  expect(out).toContain('not measured');
  expect(out).toMatch(/kept +SLA attainment +95\.0 % +-1\.5 %/);
  expect(out).toMatch(/¥9,850\.00 +-1\.5 %/);
});

test('a figure opens its records, and one nobody knows is refused here', async () => {
  const items = [{ id: 'T-1001', at: 1_767_582_000_000, level: 'P1', amount: 3_600_000 }];
  api.reply({ body: { result: { data: { items, total: 7 } } } });
  const { out } = await report('evidence', 'first-response-time', ...asked);
  expect(out).toMatch(/Record +Time +Level +Value/);
  expect(out).toMatch(/T-1001 +2026-01-05 .* +P1 +1 h/);
  expect(out).toContain('1 / 7');
  expect((await report('evidence', 'mood', ...asked)).code).toBe(2);
});
