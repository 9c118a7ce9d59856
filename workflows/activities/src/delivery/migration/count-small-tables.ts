import { inBatches } from '@perennial/connectors/database/target/run-ddl';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { tableNamed } from '@perennial/domain/delivery/migration/schema-info/table-named';
import type { OpenRun } from './run-context.ts';

/** Larger tables get a statement each, so that a batch stays within the server's statement timeout. */
const maxEstimatedRows = 10_000;

/** Exact source counts of the small, unfiltered tables, by their names in the plan. Saves a round trip for each. */
export const countSmallTables = async (
  run: OpenRun,
  tables: readonly TablePlan[],
): Promise<Map<string, bigint | undefined>> => {
  const source = await run.sourceInfo();
  const small = tables.filter(({ from, where }) => {
    const info = tableNamed(source.tables, from);
    return where === undefined && info && !info.view && info.rows >= 0 && info.rows <= maxEstimatedRows;
  });
  const counts = new Map<string, bigint | undefined>();
  for (const batch of inBatches(small)) {
    const found = await run.source.countTables?.(batch.map(({ from }) => from));
    for (const { name, from } of batch) counts.set(name, found?.get(from));
  }
  return counts;
};
