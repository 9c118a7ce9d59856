/** A database that evaluates its own defaults, checks and generated columns on given values, without writing. */
import type { ExpressionKind } from '@perennial/domain/delivery/migration/check/rules';

export type Value = string | null;

export type Definition = {
  kind: ExpressionKind;
  table: string;
  /** Of the column or the check. */
  name: string;
  sql: string;
  /** The columns that it reads. */
  columns: string[];
  /** Its string and number literals. */
  literals: string[];
  /** A partition may have its own formula, so stored values need not follow this one. */
  isOverridable?: boolean;
};

/** `data`: the values caused the error, as in an overflow. `expression`: it cannot be evaluated at all. */
export class EvaluationFailed extends Error {
  readonly blames: 'data' | 'expression';
  constructor(blames: 'data' | 'expression', cause: unknown) {
    super('failed to evaluate an expression', { cause });
    this.blames = blames;
  }
}

export type Evaluator = {
  definitions: (table: string) => readonly Definition[];
  /** Whether the column's character set and padding let it hold this text. */
  holds: (table: string, column: string, text: string) => boolean;
  /** Each row has the values of `definition.columns`. A check gives `true` or `false`. @throws EvaluationFailed */
  evaluate: (definition: Definition, rows: readonly (readonly Value[])[]) => Promise<Value[]>;
};

/** Undefined: the server raised an error for this row. */
export type Result = Value | undefined;

/** Splits a batch to isolate the rows that raise an error. @throws EvaluationFailed */
export const evaluateEach = async (
  evaluator: Evaluator,
  definition: Definition,
  rows: readonly (readonly Value[])[],
): Promise<Result[]> => {
  try {
    return rows.length === 0 ? [] : await evaluator.evaluate(definition, rows);
  } catch (error) {
    if (!(error instanceof EvaluationFailed && error.blames === 'data')) throw error;
    if (rows.length === 1) return [undefined];
    const half = rows.length >> 1;
    return [
      ...(await evaluateEach(evaluator, definition, rows.slice(0, half))),
      ...(await evaluateEach(evaluator, definition, rows.slice(half))),
    ];
  }
};
