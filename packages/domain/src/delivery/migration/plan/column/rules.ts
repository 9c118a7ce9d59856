/** The part of a plan that fills one column: expressions, conditions and cleansing rules. */

export const ruleActions = ['fix', 'warn', 'reject', 'stop'] as const;
/** `fix` changes the value and notes it; `reject` quarantines the row; `stop` ends the table's load. */
export type RuleAction = (typeof ruleActions)[number];

/**
 * A value computed from the source row. Operands nest, and NULL propagates unless stated otherwise. An
 * invalid input quarantines the row, even inside `coalesce`.
 */
export type Expression =
  /**
   * A column of the source, or `other.column` of one merged with it; `$value` in a column's rule is the value after its
   * fixes, `$item` and `$index` in a split the part and its number. Bytes read as `\\x00ff`.
   */
  | { from: string }
  | { constant: string | null }
  /** NULL if any operand is NULL. */
  | { concat: Expression[]; separator?: string }
  | { coalesce: Expression[] }
  /** `index` counts from 1; NULL where there are fewer parts. */
  | { part: { of: Expression; separator: string; index: number } }
  /** Every match of an RE2 pattern; `$1` in `with` is its first group. */
  | { replace: { in: Expression; pattern: string; with: string } }
  /**
   * Looks up the row of another source table whose `by` (default: its primary key) equals `key`. A miss
   * quarantines the row, unless `else` is `null`.
   */
  | { lookup: { table: string; key: Expression[]; by?: string[]; value: string; else?: 'null' | 'reject' } }
  /** The same in a table of the target, among the rows that the run does not write. */
  | {
      targetLookup: {
        table: string;
        key: Expression[];
        by: string[];
        value: string;
        else?: 'null' | 'reject';
      };
    }
  /** The id that the run allocates for this old key. Only as the whole value of one column of a table. */
  | { newId: Expression[] }
  /** The id that `newId` gives to `key` in the plan's table of that name. */
  | { idOf: { table: string; key: Expression[] } }
  /** An unmapped code quarantines the row, unless `else` says otherwise. */
  | { codes: { of: Expression; map: Record<string, string>; else?: 'keep' | 'null' | 'reject' } }
  /** Exact; rounded half away from zero to `scale` decimals. */
  | { convert: { of: Expression; factor: string; scale: number } }
  /**
   * For `format` see expression/date-format.ts. `zone` yields an instant. `zero` handles zero or blank dates.
   */
  | { date: { of: Expression; format: string; zone?: string; zero?: 'null' | 'reject' } }
  | { when: { is: Condition; then: Expression; else?: Expression } };

/** Checks of the domain, by name: see rule/check. */
export const checks = ['gs1', 'udi', 'uscc', 'iso-date', 'positive'] as const;
export type Check = (typeof checks)[number];

/** Two-valued logic: every test of a NULL value is false, including equality, except for `null`. */
export type Condition =
  | { equals: [Expression, Expression] }
  | { null: Expression }
  /** An RE2 pattern found anywhere; `^` and `$` tie it to the ends. */
  | { matches: { value: Expression; pattern: string } }
  | { in: { value: Expression; list: string[] } }
  | { check: Check; value: Expression }
  | { all: Condition[] }
  | { any: Condition[] }
  | { not: Condition };

export const fixes = [
  'trim',
  'upper',
  'lower',
  'collapse-spaces',
  'half-width',
  'nfc',
  'strip-nul',
  'strip-control',
  'undouble-encoding',
  'null-if-empty',
  'null-if-zero-date',
  'trim-padding',
  'strip-thousands',
] as const;
export type Fix = (typeof fixes)[number];

/**
 * A cleansing rule; `id` appears in the quarantine and the report. On a column, fixes apply in order to the
 * expression's result, then conditions are tested, then the value is converted to the target type. On a
 * table, fixes apply to all source text before any expression (`default` is not allowed), and conditions test
 * the row.
 */
export type Rule =
  | { id: string; action: 'fix'; fix: Fix }
  | { id: string; action: 'fix'; default: string }
  | { id: string; action: Exclude<RuleAction, 'fix'>; unless: Condition };

export type ColumnPlan = {
  /** The target's column. */
  to: string;
  value: Expression;
  rules?: Rule[];
  /**
   * The author's reason for allowing loss: decimals are rounded, and text, fractional seconds and times of
   * day truncated. Each loss is counted. Without it, such a value quarantines its row.
   */
  lossy?: string;
  /** What `mergeOn` does with this column's values. Without it, a row that disagrees with the first is quarantined. */
  onMerge?: 'sum' | 'first';
};
