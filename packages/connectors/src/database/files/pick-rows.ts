import type { RowBatch } from '../ports.ts';

/** Some rows of a batch that was read with their position as an extra last column, without that column. */
export const pickRows = (batch: RowBatch, indexes: readonly number[]): RowBatch => {
  const row: RowBatch['row'] = (i) => batch.row(indexes[i] ?? -1).slice(0, -1);
  return {
    length: indexes.length,
    each: (take) => {
      for (const i of indexes.keys()) take(row(i), i);
    },
    row,
    raw: (i) => batch.raw(indexes[i] ?? -1),
    fault: (i) => batch.fault?.(indexes[i] ?? -1),
    sheetRow: (i) => batch.sheetRow?.(indexes[i] ?? -1),
  };
};
