import { tablesWritten } from '../check/reads.ts';
import { isKeyless } from '../plan/keyless.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';

/**
 * Why later writes of a table are only listed, whatever its columns are; undefined: they go back. `chosen`: the author
 * wants it so.
 */
export const listedBecause = (plan: Plan, table: TablePlan): 'chosen' | { why: string } | undefined => {
  if (plan.rollback?.strategy !== 'reverse-delta' || table.back === 'listed') return 'chosen';
  if (plan.source.kind === 'files') return { why: 'nothing can be written back to files' };
  if (isKeyless(table)) return { why: 'its rows have no key' };
  if (table.merge !== undefined) return { why: 'its rows were joined from several tables' };
  if (table.mergeOn !== undefined)
    return { why: 'of several rows that became one it is not known which it was' };
  const names = tablesWritten(table);
  const other = plan.tables.find(
    (one) => one.name !== table.name && tablesWritten(one).some((name) => names.includes(name)),
  );
  return other && { why: `its rows come from ${other.from}, too, and nothing tells them apart` };
};
