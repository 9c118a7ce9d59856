/** Compares a forward-mapped old-system row with the new system's row. */

import type { RowOutcome, TargetRow } from '../row/rules.ts';
import type { Normalize } from './normal-form.ts';
import type { NewRow } from './rules.ts';

/** `again`: the old row's value, mapped forward. `lost`: the plan declares the column irreversible. */
export type Difference = { column: string; now: string | null; again: string | null; lost: boolean };
export type Differences = { main: readonly Difference[]; splits: ReadonlyMap<string, readonly Difference[]> };

type CompareRows = (again: TargetRow, now: TargetRow) => Difference[];

/** Compares the `written` columns of one new-system table. `lost` holds `table.column` names. */
export const rowComparer =
  (
    table: string,
    written: readonly string[],
    lost: ReadonlySet<string>,
    forms?: ReadonlyMap<string, Normalize>,
  ): CompareRows =>
  (again, now) =>
    written.flatMap((column, at) => {
      const [before, after] = [again[at] ?? null, now[at] ?? null];
      const normal = forms?.get(column);
      return before === after ||
        (normal && before !== null && after !== null && normal(before) === normal(after))
        ? []
        : [{ column, now: after, again: before, lost: lost.has(`${table}.${column}`) }];
    });

export type ComparedSplit = {
  into: string;
  compare: CompareRows;
  sorted: (rows: readonly TargetRow[]) => readonly TargetRow[];
};

const compareParts = (
  { compare, sorted }: ComparedSplit,
  again: readonly TargetRow[],
  now: readonly TargetRow[],
): Difference[] => {
  if (again.length !== now.length)
    return [{ column: 'rows', now: `${now.length}`, again: `${again.length}`, lost: false }];
  const before = sorted(again);
  return sorted(now).flatMap((row, i) => compare(before[i] ?? [], row));
};

/** Undefined if the forward mapping rejects the old row. */
export const differencesOf = (
  outcome: RowOutcome,
  { row, splits: parts }: NewRow,
  main: CompareRows,
  splits: readonly ComparedSplit[],
): Differences | undefined => {
  if (outcome.kind !== 'written') return undefined;
  const brought = Map.groupBy(outcome.splits, ({ into }) => into);
  return {
    main: main(outcome.row, row),
    splits: new Map(
      splits.map((split) => {
        const again = (brought.get(split.into) ?? []).map((one) => one.row);
        return [split.into, compareParts(split, again, parts.get(split.into) ?? [])];
      }),
    ),
  };
};

/** The differences in columns that are not declared irreversible. */
export const faultsIn = ({ main, splits }: Differences): Difference[] =>
  [...main, ...[...splits.values()].flat()].filter(({ lost }) => !lost);
