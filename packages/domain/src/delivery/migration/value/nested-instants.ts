/** Ranges and arrays of `timestamptz`, which the source prints in its time zone and the target in UTC. */
import type { ColumnInfo } from '../schema-info/rules.ts';
import { type TimeOptions, timestamptzOf } from './instant.ts';
import type { Canonical } from './trace.ts';

export const hasNestedInstants = ({ type }: Pick<ColumnInfo, 'type'>): boolean =>
  /^(tstz(multi)?range(\[\])?|timestamp(\(\d\))? with time zone\[\])$/.test(type);

const instant = /\d{4,}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d+)?[+-]\d\d(:\d\d){0,2}( BC)?/g;

export const nestedInstantsOf = (options: TimeOptions): Canonical => {
  const inUtc = timestamptzOf('timestamp with time zone', options);
  return (text, trace) => text.replaceAll(instant, (one) => inUtc(one, trace) ?? one);
};
