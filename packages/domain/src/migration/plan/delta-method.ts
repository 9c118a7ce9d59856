import { sameSet } from '../check/find.ts';
import { lookupsOf } from '../expression/lookup.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { isKeyless } from './keyless.ts';
import type { Plan, TablePlan } from './rules.ts';

export type DeltaMethod = 'log' | 'updatedAt' | 'none';

/**
 * Files are not followed, and neither is a table without a key, or one joined by something else, unless the plan insists:
 * a changed row of it could not be found again. What is not followed is read again behind the freeze, and has to be as
 * it was when it was copied.
 */
export const methodOf = (plan: Plan, table: TablePlan, source: SchemaInfo): DeltaMethod => {
  if (plan.source.kind === 'files' || isKeyless(table)) return 'none';
  const key = table.key ?? source.tables.find((one) => one.name === table.from)?.primaryKey ?? [];
  const named = key.length > 0 && (table.merge ?? []).every(({ on }) => sameSet(on, key));
  return table.delta?.by ?? (named ? 'log' : 'none');
};

/**
 * Behind the freeze, that is: changes that nobody has followed, or only as far as a column tells them; and those of a table
 * where values are looked up, which are no changes of the rows that look them up.
 */
export const isReadAgain = (plan: Plan, table: TablePlan, source: SchemaInfo): boolean =>
  methodOf(plan, table, source) !== 'log' || lookupsOf(table).length > 0;
