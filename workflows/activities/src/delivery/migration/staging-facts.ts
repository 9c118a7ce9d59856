import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import type { PlanFacts } from '@perennial/domain/delivery/migration/check/rules';
import { sqlOnFiles } from '@perennial/domain/delivery/migration/plan/staging';
import { querySource } from './query-sides.ts';
import type { OpenRun } from './run-context.ts';

/** Tries the filters and totals of staged files. Queries are tried when they are described. */
export const stagingFacts = async (run: OpenRun): Promise<Pick<PlanFacts, 'refusedInStaging'>> => {
  if (!run.staging) return {};
  // A server that cannot be used is no fault of the SQL.
  await run.staging.url();
  const { plan } = run;
  const refusedInStaging: Record<string, string> = {};
  for (const { path, sql, table } of sqlOnFiles({ ...plan, queries: [] })) {
    try {
      if (table)
        await run.source.count({ table: table.from, merge: table.merge, where: sql, columns: [], key: [] });
      else await querySource(run)(sql, 1);
    } catch (error) {
      if (isUnavailable(error) || !(error instanceof Error)) throw error;
      refusedInStaging[table?.name ?? path] = error.message;
    }
  }
  return { refusedInStaging };
};
