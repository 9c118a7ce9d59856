/** Joins split rows back into the old system's single text value. */
import { compileExpression } from '../expression/compile.ts';
import type { Split } from '../plan/rules.ts';
import type { TargetRow } from '../row/rules.ts';
import type { TableInfo } from '../schema-info/rules.ts';
import type { Cells } from './cells.ts';
import { reverseColumns } from './columns.ts';
import { type ComparedSplit, rowComparer } from './compare.ts';
import { item, type Put, type PutContext, putOf } from './put.ts';

export type SplitBack = ComparedSplit & {
  /** Undefined if the split expression has no inverse. */
  text: Put | undefined;
  put: (rows: readonly TargetRow[], cells: Cells) => boolean;
};

/** `written`: the rows' columns. An `$index` column determines the order but is not compared. */
export const splitBack = (
  split: Split,
  { target, written, lost }: { target: TableInfo; written: readonly string[]; lost: ReadonlySet<string> },
  context: Omit<PutContext, 'to'>,
): SplitBack => {
  const { into, separator } = split;
  const numbers = split.columns.flatMap(({ to, value }) =>
    'from' in value && value.from === '$index' ? [to] : [],
  );
  const numbered = written.indexOf(numbers[0] ?? '');
  const sorted: SplitBack['sorted'] = (rows) =>
    numbered === -1 ? rows : rows.toSorted((a, b) => Number(a[numbered]) - Number(b[numbered]));
  const compare = rowComparer(into, written, lost);
  const text = putOf(split.of, { ...context, to: undefined });
  const evaluate = compileExpression(split.of, context.reader.scope);
  const own = reverseColumns(split.columns, target, context).flatMap(({ to, put }) =>
    put?.writes.includes(item) ? [{ at: written.indexOf(to), put }] : [],
  );
  return {
    into,
    text,
    sorted,
    compare: (again, now) => compare(again, now).filter(({ column }) => !numbers.includes(column)),
    put: (rows, cells) => {
      const before = context.reader.text(evaluate, cells)?.split(separator) ?? [];
      const parts = sorted(rows).map((row, i) => {
        const part: Cells = new Map([...cells, [item, before[i] ?? '']]);
        const made = own.every(({ at, put }) => put.put(row[at] ?? null, part));
        return made ? part.get(item) : undefined;
      });
      if (text === undefined || !parts.every((part) => typeof part === 'string')) return false;
      return text.put(parts.length === 0 ? null : parts.join(separator), cells);
    },
  };
};
