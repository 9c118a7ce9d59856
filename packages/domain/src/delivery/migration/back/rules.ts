/**
 * Reverse mapping of one row: the old-system values that map forward to the new system's row. Columns that
 * already do so are left unchanged, even if the plan cleanses them.
 */
import type { Rejection, SourceRow, TargetRow } from '../row/rules.ts';

/** A row of the new system with those it was split into; both in the columns the forward mapping writes. */
export type NewRow = { row: TargetRow; splits: ReadonlyMap<string, readonly TargetRow[]> };

export type ReverseOutcome =
  /** Nothing has to be written. `left`: columns named irreversible that differ, as `table.column`. */
  | { kind: 'same'; left: readonly string[] }
  | { kind: 'write'; values: ReadonlyMap<string, string | null>; left: readonly string[] }
  | { kind: 'refused'; rejections: readonly Rejection[] };

/**
 * Outcome of a post-cutover write. `carried`: replicated to the old system. `held`: rejected by it. `listed`:
 * only recorded.
 */
export const laterWriteStates = ['carried', 'held', 'listed'] as const;
export type LaterWriteState = (typeof laterWriteStates)[number];

export type PutBack = (before: SourceRow | undefined, now: NewRow) => ReverseOutcome;
