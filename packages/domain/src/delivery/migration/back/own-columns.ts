/** Reverse mappings that the plan defines explicitly in `back`. */

import { msg } from '@perennial/messages/message';
import { UnusablePlan } from '../expression/cell.ts';
import { compileExpression } from '../expression/compile.ts';
import { allExpressions } from '../expression/lookup.ts';
import type { TablePlan } from '../plan/rules.ts';
import type { TargetRow } from '../row/rules.ts';
import { CellReader, type Cells } from './cells.ts';

export type OwnColumn = { to: string; reads: ReadonlySet<string>; make: (now: Cells) => string | null };

/** @throws UnusablePlan where one reads a column that the plan does not write. */
export const ownColumns = ({ to: target, back }: TablePlan, written: readonly string[]): OwnColumn[] => {
  if (!Array.isArray(back)) return [];
  const reader = new CellReader((table) => {
    throw new UnusablePlan(msg('reverse.lookup', { table }));
  });
  return back.map(({ to, value }) => {
    const reads = new Set(allExpressions([value]).flatMap((one) => ('from' in one ? [one.from] : [])));
    const unknown = [...reads].find((name) => !written.includes(name));
    if (unknown !== undefined)
      throw new UnusablePlan(msg('reverse.notWritten', { table: target, column: unknown }));
    const evaluate = compileExpression(value, reader.scope);
    return { to, reads, make: (now) => reader.text(evaluate, now) };
  });
};

export const cellsOf = (written: readonly string[], row: TargetRow): Cells =>
  new Map(written.map((name, i) => [name, row[i] ?? null]));
