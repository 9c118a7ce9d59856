import { recordLayouts } from '../../generated/features.ts';
import type { RecordType } from './define.ts';

/** What the store needs to know of a record type to create, back up and restore its collection. */
export type RecordLayout = Pick<RecordType, 'name' | 'prefix' | 'indexes' | 'sortBy' | 'customerPath'>;

export type RecordCollection = keyof typeof recordLayouts;

export const allRecordLayouts = Object.entries(recordLayouts) as [RecordCollection, RecordLayout][];

/** Builds a table with one entry for each record type. */
export const perRecordType = <T>(
  entry: (layout: RecordLayout, collection: RecordCollection) => T,
): Record<RecordCollection, T> =>
  Object.fromEntries(allRecordLayouts.map(([name, layout]) => [name, entry(layout, name)])) as Record<
    RecordCollection,
    T
  >;
