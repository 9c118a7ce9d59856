/** Counts of values that each rule fixed, warned about or rejected, by table and column. */
import type { Measured, TableRuleCount } from './rules.ts';

/** Undefined where nothing was counted: that is not the same as no rule having had anything to do. */
export const ruleCountsOf = (tables: readonly Measured[]): TableRuleCount[] | undefined => {
  const counted = tables.flatMap(({ table, rules }) => (rules ? [{ table, rules }] : []));
  if (counted.length === 0) return undefined;
  return counted.flatMap(({ table, rules }) => rules.map((one) => ({ table, ...one })));
};

const rehearsalOf = ({ load }: Measured): number => Number(/^rehearsal-(\d+)$/.exec(load)?.[1] ?? 0);

/** Counts for the next signer: the load's, or the last rehearsal's until a loaded table is verified. */
export const latestRuleCounts = (
  measured: readonly Measured[],
): { load: string; items: TableRuleCount[] } | undefined => {
  const tables = measured.filter(({ part, rules }) => part === 'table' && rules !== undefined);
  const last = Math.max(...tables.map(rehearsalOf));
  const load = tables.some((one) => one.load === 'load') ? 'load' : `rehearsal-${last}`;
  const items = ruleCountsOf(tables.filter((one) => one.load === load));
  return items && { load, items };
};
