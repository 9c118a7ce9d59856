import type { ColumnInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { RowBatch } from '../ports.ts';

/** The result of one of a plan's `queries`. It has no key, so it is read in one pass. */
export type QueryResult = {
  columns: () => Promise<ColumnInfo[]>;
  read: (columns: readonly string[], signal: AbortSignal) => AsyncIterable<RowBatch>;
};
