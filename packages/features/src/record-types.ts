import { isStandard, type RecordType, type StandardType } from '@perennial/domain/platform/record/define';
import type { RecordCollection } from '@perennial/domain/platform/record/layout';
import { records } from './registry/records.ts';

/** Every record type, by the name of its collection and of its repository in the store. */
export const recordTypes = records;

export type RecordTypes = typeof recordTypes;
export const allRecordTypes = Object.entries(recordTypes) as [RecordCollection, RecordType][];

export const standardTypes = allRecordTypes.filter((entry): entry is [RecordCollection, StandardType] =>
  isStandard(entry[1]),
);
