/** A row of the old system while it is being changed, by its columns. */
import { Cell, type Evaluate, type Holds, type Scope } from '../expression/cell.ts';
import type { Field } from '../row/rules.ts';
import { hexOf } from '../value/binary.ts';

export type Cells = Map<string, Field>;

export const textOf = (field: Field | undefined): string | null =>
  typeof field === 'object' && field !== null ? hexOf(field.bytes) : (field ?? null);

/** Evaluates plan expressions against a row's current cells. */
export class CellReader {
  readonly scope: Scope;
  readonly #cell = new Cell();
  #cells: Cells = new Map();

  constructor(lookup: Scope['lookup']) {
    this.scope = { lookup, column: (name) => () => textOf(this.#cells.get(name)) };
  }

  /** Also returns null if the expression rejects the row. */
  text(evaluate: Evaluate, cells: Cells): string | null {
    this.#over(cells);
    const text = evaluate([], this.#cell);
    return this.#cell.fault === undefined ? text : null;
  }

  holds(condition: Holds, cells: Cells): boolean {
    this.#over(cells);
    return condition([], this.#cell);
  }

  #over(cells: Cells): void {
    this.#cells = cells;
    this.#cell.reset();
  }
}
