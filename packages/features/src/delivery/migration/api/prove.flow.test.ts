import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import { someMeasured } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type MigrationWorld, openMigrationWorld } from '../../../testing/migration-world.ts';

let m: MigrationWorld;
beforeAll(async () => {
  m = await openMigrationWorld();
});
afterAll(() => m.close());

const passed = { level: 'L1', id: 'checksum', verdict: 'passed', evidence: 'equal', table: 'items' } as const;

const measured = async (): Promise<string> => {
  const no = await m.started();
  await m.world.store.migrationReports.note('north', no, someMeasured());
  return no;
};
const prove = async (no: string, now: Measured[] = someMeasured()) => {
  m.flow.answers({ prove: { ok: { results: [passed], measured: now } } });
  return (await m.say('ann', 'POST', `/v1/migrations/${no}/prove`, {})).json;
};

test('a report whose numbers are those of its sources is proven', async () => {
  expect(await prove(await measured())).toMatchObject({ verdict: 'passed', differences: [], faults: [] });
});

test('a check that failed and was accepted by signature is as reported; one that nobody accepted is not', async () => {
  const no = await measured();
  const { store, clock } = m.world;
  const run = await store.migrations.get(m.world.scopeOf('lead'), no);
  if (!run) throw new Error('the run is gone');
  const seq = run.seq + 1;
  const data = { finding: 'L3.trace', approval: `${no}.risk-1.1` };
  await store.migrations.flush({
    workflowId: run.workflow.id,
    runId: 'run',
    deliveries: [],
    record: { ...run, seq, rev: run.rev + 1 },
    events: [{ seq, kind: 'risk-accepted', at: clock.now, actor: { id: 'lei', kind: 'person' }, data }],
  });
  const failed = { level: 'L3', verdict: 'failed', evidence: 'broken by 2 rows' } as const;
  const verdictWith = async (id: string) => {
    m.flow.answers({
      prove: { ok: { results: [passed, { ...failed, id }], measured: someMeasured() } },
    });
    return (await m.say('ann', 'POST', `/v1/migrations/${no}/prove`, {})).json.verdict;
  };
  expect(await verdictWith('trace')).toBe('passed');
  expect(await verdictWith('other')).toBe('failed');
});

test('a row that has gone from the ledger since is named with both numbers', async () => {
  const no = await measured();
  const now = someMeasured().map((one) =>
    one.rows && one.load === 'load' ? { ...one, rows: { ...one.rows, written: 97 } } : one,
  );
  expect(await prove(no, now)).toMatchObject({
    verdict: 'failed',
    differences: expect.arrayContaining([
      { path: '/ledger/tables/items/written', reported: 98, recomputed: 97 },
    ]),
  });
});

test('how many values a rule mended is shown with the run, and proven against the ledger', async () => {
  const no = await measured();
  const { json } = await m.say('ann', 'GET', `/v1/migrations/${no}`);
  const trim = { table: 'items', rule: 'trim', column: 'name', fixed: 12, warned: 0, rejected: 0 };
  expect(json.ruleCounts).toMatchObject({ load: 'load', items: expect.arrayContaining([trim]) });
  const now = someMeasured().map((one) => ({
    ...one,
    ...(one.rules ? { rules: one.rules.map((rule) => ({ ...rule, fixed: rule.fixed && 13 })) } : {}),
  }));
  expect(await prove(no, now)).toMatchObject({
    verdict: 'failed',
    differences: [{ path: '/rules/items.trim.name/fixed', reported: 12, recomputed: 13 }],
  });
});

test('a sealed report that was changed in the store is neither its hash nor its sources', async () => {
  const no = await measured();
  const { store } = m.world;
  const stored = await store.migrationReports.read(m.world.scopeOf('lead'), no);
  if (!stored) throw new Error('there is no report');
  const { total } = stored.report.ledger;
  const forged = { ...stored.report, ledger: { ...stored.report.ledger, total: { ...total, written: 100 } } };
  await store.migrationReports.seal('north', forged);
  expect(await prove(no)).toMatchObject({
    verdict: 'failed',
    differences: [{ path: '/ledger/total/written', reported: 100, recomputed: 98 }],
  });
});

test.each([
  ['aborted', /load was undone.*--verify FILE/],
  ['rolled-back', /old system is in service again.*--verify FILE/],
] as const)(
  'of a run that was %s nothing can be measured: that proves nothing, and says what to do',
  async (outcome, why) => {
    const no = await measured();
    await m.flow.become(m.workflowOf(no), { outcome, state: outcome });
    const asked = m.flow.asked.length;
    const proof = { verdict: 'inconclusive', results: [], differences: [], why: expect.stringMatching(why) };
    expect(await prove(no)).toMatchObject(proof);
    expect(m.flow.asked).toHaveLength(asked);
  },
);

test('once the new system is in service the worker is told that users write there', async () => {
  const no = await measured();
  const asked = () => m.flow.asked.at(-1)?.question.asks;
  const by = { id: 'lei', kind: 'person' } as const;
  const cutover = { attempt: 1, calledAt: 1, by, freezeAt: 1, done: [], undo: [], flippedAt: 2 };
  await prove(no);
  expect(asked()).not.toHaveProperty('inService');
  await m.flow.become(m.workflowOf(no), { cutover, phase: 'hypercare' });
  await prove(no);
  expect(asked()).toMatchObject({ inService: { ended: false } });
  await m.flow.become(m.workflowOf(no), { cutover, outcome: 'closed', state: 'closed' });
  await prove(no);
  expect(asked()).toMatchObject({ inService: { ended: true } });
});
