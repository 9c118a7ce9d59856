/** Writes large records to a real store: as incremental parts, or in full if the base revision is missing. */

import { readModelWriter } from '@perennial/definitions/delivery/migration/project';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { Part } from '@perennial/domain/platform/flow/parts/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { dropOpen } from '@perennial/store/testing/drop-open';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { expect, test } from 'vitest';
import { projectMigration } from './project.ts';

test('the store has every table and finding, though little is sent; without its read model it gets all of them again', async () => {
  const uri = freshDatabase();
  const store = openStore({ uri });
  await store.ensureIndexes();
  const scope: Scope = { tenant: freshName('north'), actor: systemActor, requestId: 'test' };
  const no = await store.migrations.nextNumber(scope.tenant);
  const opened = await store.migrations.open(scope, aMigration({ tenant: scope.tenant, no }));
  if (opened.kind !== 'created') throw new Error(opened.kind);
  const blockers = Array.from({ length: 200 }, (_, i) => ({
    step: 'verifyTable',
    table: `t${i}`,
    finding: 'L0.held-back',
    verdict: 'failed' as const,
    reason: '一行被隔离'.repeat(60),
    since: 1,
    waivable: true,
  }));
  let record: MigrationRecord = { ...opened.record, rev: 2, blockers };
  const sent: number[] = [];
  const write = projectMigration({
    ...store,
    reports: store.migrationReports,
    now: () => 1,
    origin: () => ({ workflowId: record.workflow.id, runId: 'run' }),
    planOf: async () => undefined,
  });
  const project = readModelWriter({
    projectMigration: (projection, ...parts: Part[]) => {
      sent.push(Buffer.byteLength(JSON.stringify([projection, ...parts])));
      return write(projection, ...parts);
    },
  });
  const written = async (change: Partial<MigrationRecord>): Promise<void> => {
    record = { ...record, ...change, rev: record.rev + 1 };
    await project({ record, events: [] });
    expect(await store.migrations.get(scope, no)).toEqual(record);
  };
  await written({});
  await written({ blockers: blockers.slice(1) });
  await dropOpen(uri, 'migrations', scope.tenant);
  await written({ blockers: blockers.slice(2) });
  const [whole = 0, news = 0, unknown = 0, again = 0] = sent;
  expect(Math.min(whole, again)).toBeGreaterThan(150_000);
  expect(Math.max(news, unknown)).toBeLessThan(5_000);
  await store.close();
});
