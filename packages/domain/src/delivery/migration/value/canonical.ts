/** Converts values to the target column's output format, so that sent and re-read rows are byte-identical. */
import type { ColumnInfo, ValueKind } from '../schema-info/rules.ts';
import { bitsOf, canonicalBytes, canonicalUuid } from './binary.ts';
import { canonicalBoolean } from './boolean.ts';
import { decimalOf } from './decimal.ts';
import { floatOf } from './float.ts';
import { dateOf, type TimeOptions, timeOf, timestampOf, timestamptzOf } from './instant.ts';
import { integerOf } from './integer.ts';
import { canonicalInterval, isInterval } from './interval.ts';
import { jsonOf } from './json.ts';
import { moneyOf } from './money.ts';
import { hasNestedInstants, nestedInstantsOf } from './nested-instants.ts';
import { canonicalMac, inetOf } from './network.ts';
import { pointOf } from './point.ts';
import { textOf, unlimited } from './text.ts';
import type { Canonical } from './trace.ts';

/** Undefined for the types of kind `other` whose text is sent as it is. */
export const otherOf = (column: ColumnInfo, lossy: boolean): Canonical | undefined => {
  const { type } = column;
  if (type === 'inet' || type === 'cidr') return inetOf(type);
  if (type === 'macaddr') return canonicalMac;
  if (type === 'point') return pointOf(lossy);
  return isInterval(column) ? canonicalInterval : undefined;
};

const makers = {
  text: (column, { lossy }) => textOf(column, lossy),
  integer: ({ type }, { lossy }) => integerOf(type, lossy),
  decimal: (column, { lossy }) =>
    column.type === 'money' ? moneyOf(column, lossy) : decimalOf(column.precision, column.scale ?? 0, lossy),
  float: ({ type }) => floatOf(type),
  boolean: () => canonicalBoolean,
  date: (_, options) => dateOf(options),
  time: ({ type }, options) => timeOf(type, options),
  timestamp: ({ type }, options) => timestampOf(type, options),
  timestamptz: ({ type }, options) => timestamptzOf(type, options),
  bytes: () => canonicalBytes,
  bits: (column) => bitsOf(column),
  uuid: () => canonicalUuid,
  json: ({ type }) => jsonOf(type),
  // The target's own input function decides; what it refuses is quarantined.
  other: (column, options) =>
    hasNestedInstants(column) ? nestedInstantsOf(options) : (otherOf(column, options.lossy) ?? unlimited),
} satisfies Record<ValueKind, (column: ColumnInfo, options: TimeOptions) => Canonical>;

/** `column` is one of a PostgreSQL target. */
export const canonicalOf = (column: ColumnInfo, options: TimeOptions): Canonical =>
  makers[column.kind](column, options);
