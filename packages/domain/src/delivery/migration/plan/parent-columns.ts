import type { TablePlan } from './rules.ts';

/** Each split's columns that hold the parent's key, recognised by an identical expression. */
export const parentColumns = (
  { columns, splits = [] }: Pick<TablePlan, 'columns' | 'splits'>,
  upsertKey: readonly string[],
): Record<string, string[]> =>
  Object.fromEntries(
    splits.map((split) => [
      split.into,
      upsertKey.flatMap((column) => {
        const made = JSON.stringify(columns.find((one) => one.to === column)?.value);
        const held = split.columns.find((one) => JSON.stringify(one.value) === made);
        return held === undefined ? [] : [held.to];
      }),
    ]),
  );
