/** Endurance: worker crashes, many tables and lane activities, and days of waiting. */

import { temporalAddress } from '@perennial/testkit/stack/fresh';
import { Context } from '@temporalio/activity';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { drive } from './testing/migration/drive.ts';
import { historiesOf, historyLengths } from './testing/migration/histories.ts';
import { aPlan, type MigrationWorld, startMigrationWorld } from './testing/migration/world.ts';
import { payloadsIn } from './testing/payloads-in.ts';

vi.setConfig({ testTimeout: 400_000 });
let world: MigrationWorld;
beforeAll(async () => {
  world = await startMigrationWorld(temporalAddress());
});
afterAll(() => world.stop());

const counts = { read: 1, written: 1, quarantined: 0, merged: 0, chunks: 1 };

test('every worker goes while lanes copy, and again in the cut-over: others end the run, no turn is counted twice', async () => {
  const m = await world.open();
  let begun = 0;
  let hanging = true;
  world.script.lane(m.no, async (_, turn) => {
    begun += 1;
    // Hangs until the worker stops, like an interrupted copy.
    if (hanging) await Context.current().cancelled;
    return { ...counts, done: turn >= 5 };
  });
  await m.say('start', {});
  await m.sign('load');
  await m.until('lanes to copy', () => begun === 2);
  const hireAgain = await world.dismiss();
  hanging = false;
  await hireAgain();
  let smoking = true;
  world.script.on(m.no, 'smoke', async () => {
    if (smoking) await Context.current().cancelled;
    return undefined;
  });
  await m.sign('go-no-go');
  await m.until('the go', () => m.record().approvals.at(-1)?.state === 'approved');
  await m.cutover();
  await m.until('smoke', () => m.asked().includes('smoke'));
  const again = await world.dismiss();
  smoking = false;
  await again();
  await drive(m);
  expect(m.record().state).toBe('closed');
  for (const { read, written, state } of m.record().tables) {
    expect(state).toBe('sealed');
    expect(read).toBe(written);
    expect(read).toBeGreaterThanOrEqual(5);
  }
  expect(m.asked().filter((a) => a === 'freeze' || a === 'flip')).toEqual(['freeze', 'flip']);
});

test('a long table and 39 others: no history reaches 500 events', async () => {
  const m = await world.open();
  const names = Array.from({ length: 40 }, (_, i) => `t${i}`);
  const turns = 120;
  world.script.tables(
    m.no,
    names.map((name, i) => ({ name, wave: i % 3, rows: 30 })),
  );
  world.script.lane(m.no, ({ table }, turn) => ({ ...counts, done: turn >= (table === 't0' ? turns : 1) }));
  await m.say('start', {});
  await drive(m);
  expect(m.record().state).toBe('closed');
  expect(m.record().tables[0]?.written).toBeGreaterThanOrEqual(turns);
  const ids = names.map((name) => `copy-table/${m.tenant}/${m.no}/load/${name}`);
  const lengths = await historyLengths(world.client, [m.workflowId, ...ids]);
  // The long one continued as new.
  expect(lengths.length).toBeGreaterThan(41);
  expect(Math.max(...lengths)).toBeLessThan(500);
});

test('a history that fills up inside the freeze continues as new only after the downtime', async () => {
  const m = await world.open();
  world.script.on(m.no, 'barrier', async () => {
    const run = world.client.workflow.getHandle(m.workflowId);
    while ((await run.describe()).historyLength <= 300) await run.signal('reflush');
    return undefined;
  });
  await m.say('start', {});
  await drive(m);
  const runs = (await historiesOf(world.client, m.workflowId)).map(({ events }) =>
    events.map((event) => event.activityTaskScheduledEventAttributes?.activityType.name),
  );
  const frozen = runs.findIndex((steps) => steps.includes('freeze'));
  expect(runs[frozen]).toContain('smoke');
  expect(runs.length).toBeGreaterThan(frozen + 1);
});

test('a history that fills up just before the freeze also continues as new only after the downtime', async () => {
  const plan = aPlan();
  const m = await world.open({ ...plan, cutover: { ...plan.cutover, countdownMs: 15_000 } });
  await m.say('start', {});
  await m.sign('load');
  await m.sign('go-no-go');
  await m.until('the go', () => m.record().approvals.at(-1)?.state === 'approved');
  await m.cutover();
  const run = world.client.workflow.getHandle(m.workflowId);
  const { runId } = await run.describe();
  while ((await run.describe()).historyLength <= 300 && !m.asked().includes('freeze'))
    await run.signal('reflush');
  await drive(m);
  const { events } = await world.client.workflow.getHandle(m.workflowId, runId).fetchHistory();
  const steps = events.map((event) => event.activityTaskScheduledEventAttributes?.activityType.name);
  expect(steps).toContain('smoke');
});

test('200 tables, long names, findings at each: no payload reaches 64 KB, and nothing is left out', async () => {
  const names = Array.from({ length: 200 }, (_, i) => `${i}-${'批'.repeat(58)}`);
  const findings = ['L0.held-back', 'L1.checksum'].map((id) => ({
    id,
    verdict: 'failed' as const,
    evidence: `${id} ${'有 1 行被隔离，"'.repeat(40)}`.slice(0, 300),
  }));
  const open = 70;
  const m = await world.open(undefined, undefined, ({ record, ...state }) => {
    world.script.on(record.no, 'verifyTable', () => ({ verdict: 'failed', findings }));
    const now = Date.now();
    return {
      ...state,
      record: {
        ...record,
        state: 'running',
        phase: 'verify',
        delta: { startedAt: now, applied: 0, caughtUp: true },
        phases: [{ phase: 'verify', plannedMs: 3_600_000, startedAt: now, pausedMs: 0 }],
        tables: names.map((name) => ({
          name,
          wave: 0,
          rows: 1_000_000,
          read: 1_000_000,
          written: 999_999,
          quarantined: 1,
          merged: 0,
          state: 'copied',
          attempt: 1,
          rate: 50_000,
          startedAt: now,
          endedAt: now,
          heardAt: now,
        })),
        // Of the others a few are looked at here.
        blockers: names.slice(open).flatMap((table) =>
          findings.map(({ id, verdict, evidence }) => ({
            step: 'verifyTable',
            table,
            finding: id,
            verdict,
            reason: evidence,
            since: now,
            waivable: true,
          })),
        ),
      },
    };
  });
  await m.until('all findings', () => m.record().blockers.length === names.length * findings.length);
  await m.blocked();
  expect(new Set(m.record().blockers.map(({ table }) => table))).toEqual(new Set(names));
  expect(m.record().blockers.every(({ reason }) => reason.length === 300)).toBe(true);
  const histories = await historiesOf(world.client, m.workflowId);
  const sizes = histories.flatMap((history) => payloadsIn(history).map(({ data }) => data?.length ?? 0));
  // The state is larger than one payload, and survived continue-as-new.
  expect(histories.length).toBeGreaterThan(1);
  expect(Math.max(...sizes)).toBeGreaterThan(50_000);
  expect(Math.max(...sizes)).toBeLessThan(65_536);
  await m.handle.terminate('seen');
});
