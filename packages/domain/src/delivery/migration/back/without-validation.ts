import type { ColumnPlan, Rule, TablePlan } from '../plan/rules.ts';

const fixesOf = (rules: readonly Rule[] | undefined): Rule[] =>
  (rules ?? []).filter((rule) => rule.action === 'fix');

const column = (one: ColumnPlan): ColumnPlan => ({ ...one, rules: fixesOf(one.rules) });

/** Keeps only the fix rules: rows in the new system need no validation. */
export const withoutValidation = (table: TablePlan): TablePlan => ({
  ...table,
  rules: fixesOf(table.rules),
  columns: table.columns.map(column),
  ...(table.splits
    ? { splits: table.splits.map((split) => ({ ...split, columns: split.columns.map(column) })) }
    : {}),
});
