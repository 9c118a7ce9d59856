/** Checks the reverse mapping, and tries reverse capture and the freeze on a rehearsal's scratch tables. The source is only read. */

import { freezeDatabase, unfreezeDatabase } from '@perennial/connectors/database/cutover/freeze';
import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { reasonOf } from '@perennial/connectors/errors';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { clip } from '../../platform/flow/capped.ts';
import { newChanges, openCapturePlan } from './reverse-plan.ts';
import type { OpenRun } from './run-context.ts';

const failed = { level: 'L0', id: 'rollback', verdict: 'failed' } as const;

const failure = (reason: string): CheckResult => ({
  ...failed,
  ...evidenceOf('capture.rehearsalFailed', { reason }),
});

/** Returns failed checks only. Some servers refuse our triggers or functions. */
export const rehearseRollback = async (run: OpenRun): Promise<CheckResult[]> => {
  const { plan, target, schema, liveSchema } = run;
  if (plan.loadOnly) return [];
  // A plan that is corrected while its rehearsal ends finds the scratch schema gone.
  if ((await textRows(target, 'SELECT FROM pg_namespace WHERE nspname = $1', [schema])).length === 0)
    return [];
  const way = await openCapturePlan(run);
  if (schema === liveSchema)
    return way.broken.map(({ table, reason }) => ({ ...failed, table: table.name, evidence: clip(reason) }));
  if (way.broken.length > 0)
    return way.broken.map(({ table, reason }) => ({ ...failure(reason), table: table.name }));
  const changes = await newChanges(run, way);
  try {
    await changes.begin();
    await freezeDatabase(target, [], { schema, tables: writtenTables(plan) });
    return [];
  } catch (error) {
    if (isUnavailable(error)) throw error;
    return [failure(reasonOf(error))];
  } finally {
    await changes.end();
    await unfreezeDatabase(target);
  }
};
