/**
 * Binds a form to a record. A field's name is its dotted path in the record. Only fields that the user changed are
 * written back, so whatever the form does not show, or cannot show exactly, stays as it is.
 */
import { instantOf, localTimeOf } from '../../api/user-time.ts';
import {
  type BodyFrom,
  type Codec,
  type Field,
  type Form,
  linesOf,
  rowKey,
  rowsOf,
  shownOf,
  type Values,
} from './fields.ts';

export type Json = Record<string, unknown>;

const isObject = (value: unknown): value is Json => typeof value === 'object' && value !== null;

export const valueAt = (record: unknown, name: string): unknown =>
  name.split('.').reduce((inner, key) => (isObject(inner) ? inner[key] : undefined), record);

/** Returns a copy with the value set. Undefined removes the member, and an object that it leaves empty. */
const withValue = (record: unknown, [key, ...rest]: readonly string[], value: unknown): unknown => {
  if (key === undefined) return value;
  if (Array.isArray(record)) return record.with(Number(key), withValue(record[Number(key)], rest, value));
  const { [key]: old, ...others } = isObject(record) ? record : {};
  const inner = withValue(old, rest, value);
  if (inner !== undefined) return { ...others, [key]: inner };
  return Object.keys(others).length === 0 ? undefined : others;
};

const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

export const listAt = (record: unknown, name: string): Json[] =>
  listOf(valueAt(record, name)).filter(isObject);

export const setAt = (record: Json, name: string, value: unknown): Json =>
  Object(withValue(record, name.split('.'), value));

const codecOf = (field: Field, stored: unknown): Codec => {
  if (field.codec) return field.codec;
  switch (field.kind) {
    case 'flag':
      return { read: (value) => (value === true ? 'true' : ''), write: (text) => text === 'true' };
    case 'many':
    case 'entries':
    case 'people':
      return { read: (value) => listOf(value).join('\n'), write: linesOf };
    case 'number':
      return { read: String, write: Number };
    case 'instant':
      return { read: (value) => localTimeOf(String(value)), write: instantOf };
    case 'rows':
      return {
        read: (value) => {
          const rows = listOf(value).map((item, i) => ({
            ...valuesOf(field.columns, item),
            [rowKey]: `${i}`,
          }));
          return rows.length === 0 ? '' : JSON.stringify(rows);
        },
        write: (text) =>
          rowsOf(text).map((row) => applyValues(field.columns, listOf(stored)[Number(row[rowKey])], row)),
      };
    default:
      return { read: String, write: (text) => text.trim() };
  }
};

const textOf = (field: Field, record: unknown): string => {
  const value = valueAt(record, field.name);
  return value === undefined ? '' : codecOf(field, value).read(value);
};

export const valuesOf = (fields: readonly Field[], record: unknown): Values =>
  Object.fromEntries(fields.map((field) => [field.name, textOf(field, record)]));

const applyValues = (fields: readonly Field[], record: unknown, values: Values): Json => {
  const before = valuesOf(fields, record);
  const shown = shownOf(fields, values);
  // A field that the user's changes have hidden no longer applies.
  const hidden = shownOf(fields, before).filter(({ name }) => !shown.some((field) => field.name === name));
  let next = hidden.reduce((inner, { name }) => withValue(inner, name.split('.'), undefined), record);
  for (const field of shown) {
    const text = values[field.name] ?? '';
    // An unticked box of a new record is an explicit false.
    if (text === before[field.name] && (record !== undefined || field.kind !== 'flag')) continue;
    const isEmpty = text.trim() === '' && field.kind !== 'flag';
    const value = isEmpty ? undefined : codecOf(field, valueAt(record, field.name)).write(text);
    next = withValue(next, field.name.split('.'), value);
  }
  return isObject(next) ? next : {};
};

/** The body is the whole record with the user's changes. A field without a stored value starts with its `initially`. */
export const bind = <const F extends Field>(fields: readonly F[], record: unknown): Form<BodyFrom<F>> => ({
  fields: fields.map((field) =>
    valueAt(record, field.name) === undefined ? field : { ...field, initially: textOf(field, record) },
  ),
  bodyOf: (values) => applyValues(fields, record, values) as BodyFrom<F>,
});
