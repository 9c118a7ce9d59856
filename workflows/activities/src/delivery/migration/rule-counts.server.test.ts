/** From the ledger in the target to the report and back: what the rules did to the values of a load. */
import { CopyWorld } from '@perennial/connectors/database/testing/copy-world';
import { planHash } from '@perennial/domain/delivery/migration/plan/hash';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { proveReport } from '@perennial/domain/delivery/migration/report/prove';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import { aReport, someSources } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { jobHandlers } from '../migration-job/handlers.ts';
import { copyActivities, migrationSteps } from './create.ts';
import type { StepDeps } from './deps.ts';
import { asActivity } from './testing/as-activity.ts';

const plan: Plan = {
  version: 1,
  name: 'shop',
  site: 's',
  approvals: { load: 'change', goNoGo: 'change' },
  source: { kind: 'postgres', connection: 'secret:OLD' },
  target: { kind: 'postgres', connection: 'secret:NEW' },
  tables: [
    {
      name: 'items',
      from: 'item',
      to: 'item',
      chunk: { rows: 1_000 },
      columns: [
        { to: 'id', value: { from: 'id' } },
        {
          to: 'name',
          value: { from: 'name' },
          rules: [
            { id: 'trim', action: 'fix', fix: 'trim' },
            { id: 'named', action: 'warn', unless: { not: { null: { from: '$value' } } } },
          ],
        },
      ],
    },
  ],
  verify: { level: 'L1' },
};

let world: CopyWorld;
beforeAll(async () => {
  world = await CopyWorld.start();
}, 60_000);
afterAll(() => world.stop());

test('mended and remarked values stand in the report, and one that is counted otherwise now is not proven', async () => {
  const ddl = 'CREATE TABLE item (id int PRIMARY KEY, name text)';
  await world.target.query(ddl);
  await world.legacy.query(`${ddl}; INSERT INTO item SELECT i, CASE WHEN i % 10 = 0 THEN NULL WHEN i % 10 < 4 THEN 'n ' ELSE 'n' END
    FROM generate_series(1, 2500) i`);
  const noted: Measured[] = [];
  const deps: StepDeps = {
    planOf: async () => plan,
    reports: {
      note: async (_tenant, _no, measured) => void noted.push(...measured),
      measured: async () => noted,
      sources: () => Promise.reject(new Error('nobody seals a report here')),
      seal: () => Promise.reject(new Error('nobody seals a report here')),
    },
    resolveSecret: async (name) => (name === 'secret:OLD' ? world.urls.source : world.urls.target),
  };
  const of = { tenant: 'demo', no: 'M-1', planHash: planHash(plan), load: 'load', table: 'items' };
  const [copying, steps] = [copyActivities(deps), migrationSteps(deps)];
  await asActivity(() => steps.startDelta(of));
  await asActivity(() => copying.planTable({ ...of, attempt: 1 }));
  await asActivity(() => copying.copyLane({ ...of, attempt: 1, lane: 0, chunks: 99 }));
  // Rules also count concurrent writes. A change delivered twice counts once.
  await world.legacy.query("UPDATE item SET name = CASE id WHEN 4 THEN 'm ' END WHERE id IN (4, 5)");
  await asActivity(() => steps.applyDelta(of));
  await world.legacy.query('UPDATE item SET name = name WHERE id IN (4, 5)');
  await asActivity(() => steps.applyDelta(of));
  await asActivity(() => steps.verifyTouched({ ...of, fence: 1 }));
  await asActivity(() => steps.stopDelta(of));

  const report = aReport({ measured: noted });
  expect(report.rules).toEqual([
    { table: 'items', rule: 'named', column: 'name', fixed: 0, warned: 251, rejected: 0 },
    { table: 'items', rule: 'trim', column: 'name', fixed: 751, warned: 0, rejected: 0 },
  ]);
  const proven = async () => {
    const { measured } = await jobHandlers(deps).prove(
      { no: 'M-1', planHash: of.planHash },
      { tenant: 'demo', id: 'j' },
    );
    return proveReport(report, someSources({ measured: noted }), measured);
  };
  expect(await proven()).toEqual([]);
  await world.target.query(
    `UPDATE perennial.rule_count SET fixed = fixed - 1 WHERE rule = 'trim' AND chunk = 1`,
  );
  expect(await proven()).toEqual([{ path: '/rules/items.trim.name/fixed', reported: 751, recomputed: 750 }]);

  // A dropped column is not retried: the table's copy stops with the reason.
  await world.legacy.query('ALTER TABLE item DROP name');
  await expect(asActivity(() => copying.planTable({ ...of, attempt: 2 }))).rejects.toMatchObject({
    nonRetryable: true,
    type: 'migration.schemaChanged',
    message: 'The plan no longer matches the databases. The table item has no column name.',
  });
});
