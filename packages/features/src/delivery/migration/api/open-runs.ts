/** Finds an open run that loads the same rows. The target cannot tell before one of the two has been approved. */
import { tablesWritten } from '@perennial/domain/delivery/migration/check/reads';
import type { Finding } from '@perennial/domain/delivery/migration/check/rules';
import { planFinding } from '@perennial/domain/delivery/migration/message';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { plansWriting } from '@perennial/domain/delivery/migration/plan/shared-tables';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { placeOf } from './correction.ts';

const maxOpenRuns = 100;

const contestedTable = (plan: Plan, other: Plan): string | undefined => {
  if (placeOf(plan.target) !== placeOf(other.target)) return undefined;
  const isSameSource = plan.source.connection === other.source.connection;
  for (const entry of plan.tables)
    for (const table of tablesWritten(entry))
      for (const { name, from, where } of plansWriting(other, table)) {
        const isSame = from === entry.from && where === entry.where && (isSameSource || name === entry.name);
        if (isSame || !plan.existingRows?.includes(table)) return table;
      }
  return undefined;
};

/** `own`: the run of a repeated request. */
export const openRunFindings = async (
  { migrations }: Store,
  scope: Scope,
  plan: Plan,
  own: string | undefined,
): Promise<Finding[]> => {
  const { items } = await migrations.list(scope, { site: plan.site, open: true, limit: maxOpenRuns });
  for (const { no, planHash, abort } of items.toReversed()) {
    if (no === own) break;
    if (abort) continue;
    const other = await migrations.plan(scope.tenant, planHash);
    const table = other && contestedTable(plan, other.plan);
    if (table) return [planFinding('error', '/target', 'load.openRun', { no, table })];
  }
  return [];
};
