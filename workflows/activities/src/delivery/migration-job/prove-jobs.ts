import type { CompareSides } from '@perennial/connectors/database/verify/compare-sides';
import type { VerifySince } from '@perennial/connectors/database/verify/verify-since';
import type { Jobs } from '@perennial/domain/delivery/migration/job/rules';
import { listedTables, waitingWrites } from '../migration/reverse-plan.ts';
import type { OpenRun } from '../migration/run-context.ts';
import { verifyJobOf } from '../migration/verify-table.ts';

export type InService = Jobs['prove']['asks']['inService'];

const { signal } = new AbortController();
/** Enough for one interval between rounds, which is at most five minutes. */
const maxPendingWrites = 100_000;

/** What it takes to verify each table, and to recognise the rows that users have written since the cutover. */
export async function* jobsOf(
  run: OpenRun,
  inService: InService,
): AsyncGenerator<CompareSides & VerifySince> {
  const { tables } = await run.targetInfo();
  for (const plan of run.plan.tables)
    yield {
      ...(await verifyJobOf(run, plan.name, { signal })),
      followed: listedTables(run.plan, plan, tables),
      ...(inService?.ended === false && { waiting: () => waitingWrites(run, maxPendingWrites) }),
    };
}
