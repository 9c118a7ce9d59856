import type { Block, TableBlock } from '../page/model.ts';

/** A table, or the sentence that stands for an empty one. */
export const tableOr = (empty: string, table: Omit<TableBlock, 'kind'>): Block =>
  table.rows.length === 0 ? { kind: 'text', text: empty } : { kind: 'table', ...table };
