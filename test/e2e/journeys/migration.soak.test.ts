/** An old ERP with planted faults moves to the new one: the demo that ships, small, from plan to report. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { randomBase } from '@perennial/devstack/ports';
import { phases } from '@perennial/domain/delivery/migration/plan/rules';
import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const run = promisify(execFile);

/** As it ends without a way back it is run by the fault tests, with kills on its way and 300,000 rows. */
test('rehearsed, signed, loaded, verified, followed, cut over; taken back with what was written since; reported', {
  timeout: 420_000,
}, async ({ signal, onTestFinished }) => {
  const dir = await mkdtemp(join(tmpdir(), 'perennial-demo-'));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  const own = ['--dir', dir, '--port-base', `${await randomBase()}`];
  const small = ['--rows', '6000', '--minutes', '6', '--rollback'];
  const { stdout } = await run(process.execPath, ['examples/legacy-erp/src/demo/main.ts', ...own, ...small], {
    cwd: root,
    maxBuffer: 1 << 24,
    // A demo that takes too long takes its servers along.
    signal,
  });
  expect(stdout).toContain('the delivery was replicated to the old system; its remark there: 加急');
  expect(stdout).toContain('DN-DEMO in the old system, which is live again: 加急');
  const file = /; report: (.+)$/m.exec(stdout)?.[1];
  if (file === undefined) throw new Error(`the demo names no report:\n${stdout}`);
  const report: MigrationReport = JSON.parse(readFileSync(file, 'utf8'));
  expect(report.state).toBe('rolled-back');
  expect(report.ledger.tables).toHaveLength(24);
  for (const { name, balanced } of report.ledger.tables) expect([name, balanced]).toEqual([name, true]);
  for (const { name, verdict } of report.verification.tables)
    expect([name, verdict]).toEqual([name, 'passed']);
  // Behind the freeze every row of the source was counted again, and of the target whatever was written since it was verified.
  for (const { checks } of report.verification.tables)
    expect(checks.map(({ id }) => id)).toEqual(['counts', 'checksum', 'rows', 'touched', 'source-count']);
  // Rows left out and findings accepted are signed for, too, as often as the demo's faults ask for it.
  const signed = report.approvals.flatMap(({ no, state }) => (state === 'approved' ? [no] : []));
  for (const { approval } of report.quarantine) expect(signed).toContain(approval);
  const gates = report.approvals.filter(({ gate }) => !/^(rows|risk)-/.test(gate));
  expect(gates.map(({ gate, state }) => [gate, state])).toEqual([
    ['load', 'executing'],
    ['go-no-go', 'executing'],
  ]);
  expect(report.cutovers).toMatchObject([{ attempt: 1, downtimeMs: expect.any(Number) }]);
  expect(report.phases.map(({ phase }) => phase)).toEqual(
    phases.filter((phase) => phase !== 'reconciliation'),
  );
  expect(report.quarantine.every(({ state, why }) => state === 'waived' && why !== undefined)).toBe(true);
  for (const document of stdout.matchAll(/report for signing: (.+)$/gm))
    expect(readFileSync(document[1] ?? '', 'latin1')).toMatch(/^(%PDF-|<!doctype html>)/);
});
