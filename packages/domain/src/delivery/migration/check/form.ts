/** Static type of a mapped value: a source type or a literal from the plan. */
import type { ColumnInfo, ValueKind } from '../schema-info/rules.ts';
import { digitsOf, integerRange, type Range } from './numbers.ts';

export type TypeForm = {
  kind: ValueKind;
  /** The engine's type name, for messages. */
  type: string;
  length?: number;
  precision?: number;
  scale?: number;
  range?: Range;
  /** Enum labels. */
  labels?: readonly string[];
};
export type Form = TypeForm | { literal: string };

/** A union of `forms`, optionally nullable. Without any form the value is always NULL. */
export type ValueType = { nullable: boolean; forms: readonly Form[] };

export const formOf = (column: ColumnInfo): TypeForm => {
  const { type, length, precision, scale, labels } = column;
  // Enums are treated as text.
  const kind = labels === undefined ? column.kind : 'text';
  return {
    kind,
    type,
    ...(length === undefined ? {} : { length }),
    ...(precision === undefined ? {} : { precision }),
    ...(scale === undefined ? {} : { scale }),
    ...(labels === undefined ? {} : { labels }),
    ...(kind === 'integer' ? { range: integerRange(column) } : {}),
  };
};

export const textForm = (length?: number): TypeForm => ({
  kind: 'text',
  type: length === undefined ? 'text' : `text(${length})`,
  ...(length === undefined ? {} : { length }),
});

const fixed: Partial<Record<ValueKind, number>> = {
  boolean: 1,
  date: 10,
  time: 15,
  timestamp: 26,
  timestamptz: 29,
  uuid: 36,
  float: 24,
};

/** Maximum length in characters, or undefined if unbounded. */
export const longest = (form: Form): number | undefined => {
  if ('literal' in form) return [...form.literal].length;
  if (form.kind === 'integer' && form.range) return digitsOf(form.range) + (form.range.min < 0n ? 1 : 0);
  if (form.kind === 'decimal' && form.precision !== undefined) return form.precision + 2;
  if (form.labels !== undefined) return Math.max(0, ...form.labels.map((label) => [...label].length));
  return fixed[form.kind] ?? form.length;
};

/** Bound of a text that may have any of the forms. */
export const longestOf = (forms: readonly Form[]): number | undefined =>
  forms.reduce<number | undefined>((most, form) => {
    const length = longest(form);
    return most === undefined || length === undefined ? undefined : Math.max(most, length);
  }, 0);
