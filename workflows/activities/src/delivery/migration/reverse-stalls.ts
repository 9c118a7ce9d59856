import { createLaterWrites } from '@perennial/connectors/database/delta/reverse/later-writes';
import { stalledTables, uncapturedTables } from '@perennial/connectors/database/delta/reverse/stalls';
import { tablesWritten } from '@perennial/domain/delivery/migration/check/reads';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { slotName } from './open-changes.ts';
import type { OpenTarget } from './run-context.ts';

type TableCheck = CheckResult & { table: string };

const failed = { level: 'L0', id: 'reverse.stalled', verdict: 'failed' } as const;

/** Tables with writes that an error keeps from reaching the old system. */
export const stalledChecks = async ({ target, run }: OpenTarget): Promise<TableCheck[]> => {
  await createLaterWrites(target);
  return (await stalledTables(target, run)).map(({ name: table, reason }) => ({
    ...failed,
    table,
    ...evidenceOf('reverse.stalled', { table, reason }),
  }));
};

/** One failed check for each table whose writes do not reach the old system. Only while reverse capture is installed. */
export const reverseStalls = async (run: OpenTarget): Promise<TableCheck[]> => {
  const stalled = await stalledChecks(run);
  const uncaptured = await uncapturedTables(
    run.target,
    run.schema,
    slotName(run.run),
    writtenTables(run.plan),
  );
  const blind = run.plan.tables.flatMap((plan): TableCheck[] => {
    const table = tablesWritten(plan).find((name) => uncaptured.includes(name));
    if (table === undefined || stalled.some((check) => check.table === plan.name)) return [];
    return [{ ...failed, table: plan.name, ...evidenceOf('reverse.uncaptured', { table }) }];
  });
  return [...stalled, ...blind];
};
