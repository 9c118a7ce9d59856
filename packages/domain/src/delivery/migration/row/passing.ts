import { integerRange } from '../check/numbers.ts';
import type { ColumnPlan, Rule } from '../plan/rules.ts';
import type { ColumnInfo, SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { otherOf } from '../value/canonical.ts';
import { conversionOf } from '../value/conversion.ts';
import { hasNestedInstants } from '../value/nested-instants.ts';
import type { Untouched } from './rules.ts';
import { untouchedBy } from './untouched.ts';

const integers = ['smallint', 'integer', 'bigint'];
const isWider = (from: string, to: string): boolean =>
  integers.includes(from) && integers.indexOf(from) <= integers.indexOf(to);

/** A source that measures length in bytes still fits varchar(n), but would pad char(n) differently. */
const takesText = (from: ColumnInfo, { type, length }: ColumnInfo): boolean =>
  /^(text|character varying)/.test(type) &&
  (length === undefined || (from.kind === 'text' && from.length !== undefined && from.length <= length));

/**
 * Whether both PostgreSQL columns have the same text format, so that values need no parsing. `zoned`: the
 * source prints instants in the plan's zone. Floats never qualify, since their digits vary by server version.
 */
const isSameText = (from: ColumnInfo, to: ColumnInfo, zoned: boolean): boolean => {
  if (to.type === 'money' || conversionOf(from, to)) return false;
  if (hasNestedInstants(to)) return false;
  if (to.kind === 'other') return from.type === to.type || otherOf(to, false) === undefined;
  if (to.kind === 'text') return takesText(from, to);
  if (from.kind !== to.kind || from.kind === 'float' || (from.kind === 'timestamptz' && zoned)) return false;
  if (from.type === to.type) return true;
  if (to.kind === 'integer') return isWider(from.type, to.type);
  if (to.kind === 'decimal') return to.precision === undefined;
  return (to.kind === 'timestamp' || to.kind === 'timestamptz') && !to.type.includes('(');
};

const zero = 0x30;
const twoDigits = (bytes: Uint8Array, at: number): number =>
  10 * ((bytes[at] ?? 0) - zero) + (bytes[at + 1] ?? 0) - zero;

/** MySQL can store zeros and 30 February, and pads fractions of seconds. Any such value is left to the mapping. */
const isPlainDate =
  (length: number): Untouched =>
  (bytes, start, end) => {
    if (end - start !== length || bytes[start] === zero) return false;
    const [month, day] = [twoDigits(bytes, start + 5), twoDigits(bytes, start + 8)];
    return month > 0 && day > 0 && day <= (month === 2 ? 28 : 30);
  };

/** Which values MySQL prints exactly as PostgreSQL does; undefined if that is not known of any. */
const sameInMysql = (from: ColumnInfo, to: ColumnInfo): true | Untouched | undefined => {
  if (from.kind !== to.kind || /zerofill|^year/.test(from.type)) return undefined;
  if (to.kind === 'text') return takesText(from, to) || undefined;
  if (to.kind === 'date' || to.kind === 'timestamp') return isPlainDate(to.kind === 'date' ? 10 : 19);
  if (integers.includes(to.type)) return integerRange(from).max <= integerRange(to).max || undefined;
  const isSameDecimal = to.type === `numeric(${from.precision},${from.scale})`;
  // PostgreSQL has no negative zero.
  return isSameDecimal ? (bytes, start) => bytes[start] !== 0x2d || bytes[start + 1] !== zero : undefined;
};

/** Whether a source column's text can be passed through to the target. */
export type Passing = {
  from: string;
  /** Whether values unchanged by rules are already in the target's format. */
  printed: boolean;
  /** `true`: always passes through. A function tests each value's bytes. Absent: must be mapped. */
  untouched?: true | Untouched;
};

/** `fixes` are the table's; undefined where the value is more than one column. */
export const passingOf = (
  { value, rules = [] }: ColumnPlan,
  to: ColumnInfo,
  {
    source,
    fixes,
    zoned,
    engine,
  }: { source: TableInfo; fixes: readonly Rule[]; zoned: boolean; engine?: SchemaInfo['engine'] },
): Passing | undefined => {
  const from = 'from' in value ? source.columns.find(({ name }) => name === value.from) : undefined;
  if (from === undefined) return undefined;
  const printed = engine === 'postgres' && isSameText(from, to, zoned);
  const isSame = engine === 'mysql' ? sameInMysql(from, to) : printed;
  const nulls = from.nullable ? (to.nullable ? 'taken' : 'refused') : 'never';
  const untouched = isSame ? untouchedBy([...fixes, ...rules], nulls, isSame) : undefined;
  return { from: from.name, printed, ...(untouched === undefined ? {} : { untouched }) };
};
