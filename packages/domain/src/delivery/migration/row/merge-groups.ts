/** Gives all rows that `mergeOn` makes one the same values, so that it does not matter which of them is written. */
import { msg } from '@perennial/messages/message';
import type { TablePlan } from '../plan/rules.ts';
import { changeRules } from '../reconciliation/rules.ts';
import type { TableInfo } from '../schema-info/rules.ts';
import { addAmounts, amountText, parseAmount } from '../value/amount.ts';
import { canonicalOf } from '../value/canonical.ts';
import { Trace } from '../value/trace.ts';
import type { Writes } from './mapper.ts';
import type { Notice, RowOutcome, TargetRow } from './rules.ts';

export type MergeGroups = {
  /** Call it for every row of the source, in order, before the first `resolve`. */
  add: (outcome: RowOutcome) => void;
  resolve: (outcome: RowOutcome) => RowOutcome;
};

const plus = (a: string | null, b: string | null): string | null => {
  const [x, y] = [parseAmount(a ?? ''), parseAmount(b ?? '')];
  return x && y ? amountText(addAmounts(x, y)) : (a ?? b);
};

export const mergeGroups = (
  table: TablePlan,
  { columns, upsertKey }: Writes,
  target: TableInfo,
): MergeGroups => {
  const modes = columns.map((name) => table.columns.find(({ to }) => to === name)?.onMerge);
  const printers = columns.map((name, i) => {
    const column = modes[i] === 'sum' ? target.columns.find((one) => one.name === name) : undefined;
    return column && canonicalOf(column, { clock: undefined, lossy: true });
  });
  const groups = new Map<string, TargetRow>();
  const upsertKeyJson = (row: TargetRow): string => JSON.stringify(row.slice(0, upsertKey.length));
  const differing = (row: TargetRow, group: TargetRow, mode?: 'first'): string[] =>
    columns.filter((_, i) => modes[i] === mode && row[i] !== group[i]);
  return {
    add: (outcome) => {
      if (outcome.kind !== 'written') return;
      const { row } = outcome;
      const group = groups.get(upsertKeyJson(row));
      if (group && differing(row, group).length > 0) return;
      groups.set(
        upsertKeyJson(row),
        group?.map((value, i) => (modes[i] === 'sum' ? plus(value, row[i] ?? null) : value)) ?? row,
      );
    },
    resolve: (outcome) => {
      if (outcome.kind !== 'written') return outcome;
      const group = groups.get(upsertKeyJson(outcome.row)) ?? outcome.row;
      const rejections = differing(outcome.row, group).map((column) => ({
        rule: 'merge.conflict',
        column,
        ...msg('values.mergeConflict', { column }),
      }));
      if (rejections.length > 0) return { kind: 'rejected', rejections };
      const discarded = differing(outcome.row, group, 'first').map(
        (column): Notice => ({ rule: changeRules.mergeDisagreed, column, kind: 'fixed' }),
      );
      // The target refuses a sum that is too large for its column.
      const row = group.map((value, i) => value && (printers[i]?.(value, new Trace()) ?? value));
      return { ...outcome, row, notices: [...outcome.notices, ...discarded] };
    },
  };
};
