/** Puts the user's input on top of somebody else's change, and describes that change. */
import { editYaml, readYaml } from '@perennial/domain/input/yaml/edit';
import type { Json } from './bind.ts';
import { type Field, initialValues, linesOf, rowsOf, type Values } from './fields.ts';
import { merge } from './merge.ts';

/** The lines that the other person removed from a field and added to it. */
export type OtherChange = { field: Field; removed: string[]; added: string[] };

const decode = (field: Field, text = ''): unknown => {
  if (['many', 'entries', 'people'].includes(field.kind)) return linesOf(text);
  if (field.kind === 'rows')
    return rowsOf(text).map((row) => ({
      ...row,
      ...Object.fromEntries(field.columns.map((column) => [column.name, decode(column, row[column.name])])),
    }));
  if (field.kind !== 'document') return text;
  try {
    return readYaml(text);
  } catch {
    // Half-written YAML is compared as text.
    return text;
  }
};

const encode = (field: Field, value: unknown): string => {
  if (!Array.isArray(value)) return String(value);
  if (field.kind !== 'rows' || value.length === 0) return value.join('\n');
  return JSON.stringify(
    value.map((row: Json) => ({
      ...row,
      ...Object.fromEntries(field.columns.map((column) => [column.name, encode(column, row[column.name])])),
    })),
  );
};

const mergeField = (field: Field, base: string, mine: string, theirs: string): string => {
  if (mine === base) return theirs;
  const own = decode(field, mine);
  const merged = merge(decode(field, base), own, decode(field, theirs));
  return field.kind === 'document' && typeof merged === 'object'
    ? editYaml(mine, Object(own), Object(merged))
    : encode(field, merged);
};

const pathLines = (value: unknown, path: string[] = []): string[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([name, inner]) => pathLines(inner, [...path, name]))
    : [`${path.join('.')}: ${value}`];

const readableLines = (field: Field, text = ''): string[] => {
  if (field.kind === 'document') return pathLines(decode(field, text));
  if (field.kind === 'flag') return text === '' ? [] : [field.label];
  if (field.kind === 'rows')
    return rowsOf(text).map((row) =>
      field.columns.flatMap((column) => readableLines(column, row[column.name])).join(' · '),
    );
  const choices = 'choices' in field ? field.choices : [];
  return linesOf(text).map((line) => choices.find(({ value }) => value === line)?.label ?? line);
};

/** `fields` start from the record as it is now, and `base` has the values that the user started from. */
export const rebase = (
  fields: readonly Field[],
  base: Values,
  mine: Values,
): { base: Values; values: Values; changes: OtherChange[] } => {
  const theirs = initialValues(fields);
  const values = { ...mine };
  const changes: OtherChange[] = [];
  for (const [name, field] of new Map(fields.map((one) => [one.name, one]))) {
    const [before = '', now = ''] = [base[name], theirs[name]];
    if (before === now) continue;
    values[name] = mergeField(field, before, mine[name] ?? '', now);
    const [old, current] = [readableLines(field, before), readableLines(field, now)];
    changes.push({
      field,
      removed: old.filter((line) => !current.includes(line)),
      added: current.filter((line) => !old.includes(line)),
    });
  }
  return { base: theirs, values, changes };
};
