/** Proposes a column mapping, with notes for the plan's author. */
import { castOf } from '../check/cast.ts';
import { formOf } from '../check/form.ts';
import { fractionOf } from '../check/numbers.ts';
import type { ColumnPlan, Condition, Expression, Rule } from '../plan/rules.ts';
import { isNumeric } from '../reconciliation/amount-names.ts';
import type { ColumnInfo, SchemaInfo } from '../schema-info/rules.ts';

export type Guess = { column: ColumnPlan; notes: string[] } | { never: string };

const isTime = ({ kind }: ColumnInfo): boolean =>
  kind === 'date' || kind === 'timestamp' || kind === 'timestamptz';

const dateValue = (from: ColumnInfo, to: ColumnInfo, zone: string): Expression => ({
  date: {
    of: { from: from.name },
    format: to.kind === 'date' ? 'YYYY-MM-DD' : 'YYYY-MM-DD HH:mm:ss',
    ...(to.kind === 'timestamptz' ? { zone } : {}),
    zero: to.nullable ? 'null' : 'reject',
  },
});

/** Common spellings of yes and no. The loader itself accepts only database boolean formats. */
const yesNo = { Y: 't', N: 'f', y: 't', n: 'f', 是: 't', 否: 'f', 1: 't', 0: 'f', t: 't', f: 'f' };

const valueFor = (from: ColumnInfo, to: ColumnInfo, zone: string): Expression => {
  if (from.kind === 'text' && isTime(to)) return dateValue(from, to, zone);
  if (from.kind === 'text' && to.kind === 'boolean')
    return { codes: { of: { from: from.name }, map: yesNo } };
  if (from.kind === 'boolean' && to.kind === 'integer')
    return { codes: { of: { from: from.name }, map: { t: '1', f: '0' } } };
  return { from: from.name };
};

/** The pattern that text must match to be parsed as each kind. */
const shapes: Partial<Record<ColumnInfo['kind'], string>> = {
  integer: '^-?[0-9]+$',
  decimal: '^-?[0-9]+([.][0-9]+)?$',
  float: '^-?[0-9]+([.][0-9]+)?([eE][-+]?[0-9]+)?$',
  uuid: '^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$',
  json: '^[\\[{"tfn0-9-]',
  time: '^[0-9]{2}:[0-9]{2}',
};

/** Pattern of the values that fit the narrower type losslessly, if one exists. */
const fittingShape = (from: ColumnInfo, to: ColumnInfo): string | undefined => {
  const isNumber = from.kind === 'decimal' || from.kind === 'float';
  if (isNumber && (to.kind === 'integer' || (to.kind === 'decimal' && (to.scale ?? 0) === 0)))
    return '^-?[0-9]+([.]0*)?$';
  if (isNumber && to.kind === 'decimal') return `^-?[0-9]+([.][0-9]{0,${to.scale}}0*)?$`;
  if (from.kind === 'timestamp' && to.kind === 'date') return ' 00:00:00([.]0+)?$';
  // No PostgreSQL type holds SQL Server's seventh digit of a second, so its loss is declared instead.
  return from.kind === to.kind && isTime(from) && fractionOf(from.type) <= 6
    ? `^[^.]*([.][0-9]{0,${fractionOf(to.type)}}0*)?([-+][0-9:]+)?$`
    : undefined;
};

const matches = (pattern: string): Condition => ({ matches: { value: { from: '$value' }, pattern } });

const orNull = (test: Condition, nullable: boolean): Condition =>
  nullable ? { any: [{ null: { from: '$value' } }, test] } : test;

const isPadded = ({ type }: ColumnInfo): boolean => /^(n?char|character|bpchar)\b(?! varying)/i.test(type);

const fixesOf = (from: ColumnInfo, to: ColumnInfo, engine: SchemaInfo['engine']): Rule[] => [
  ...(isPadded(from) && to.kind !== 'boolean' && !isPadded(to)
    ? [{ id: 'padding', action: 'fix', fix: 'trim-padding' } as const]
    : []),
  ...(engine === 'mysql' && isTime(from) && isTime(to) && to.nullable
    ? [{ id: 'zero-date', action: 'fix', fix: 'null-if-zero-date' } as const]
    : []),
];

/** `zone`: time zone of the source's zoneless timestamps, as in `source.timeZone`. */
export const guessColumn = (
  from: ColumnInfo,
  to: ColumnInfo,
  { engine, zone }: { engine: SchemaInfo['engine']; zone: string },
): Guess => {
  const value = valueFor(from, to, zone);
  const plain = 'from' in value;
  const cast = castOf(formOf(from), to, true);
  const { fit } = cast;
  const why = 'why' in cast ? cast.why.message : '';
  if (plain && fit === 'never') return { never: why };
  // A sheet's amount is read as it is shown, with brackets or separators, and its column refuses anything else.
  const isShown = engine === 'files' && isNumeric(to);
  const shape = plain && fit === 'parse' && !isShown ? shapes[to.kind] : undefined;
  const fitting = plain && fit === 'lossy' ? fittingShape(from, to) : undefined;
  const keeps = (id: string, pattern: string): Rule => ({
    id,
    action: 'reject',
    unless: orNull(matches(pattern), to.nullable),
  });
  const rules: Rule[] = [
    ...fixesOf(from, to, engine),
    ...(from.nullable && !to.nullable
      ? [{ id: 'not-null', action: 'reject', unless: { not: { null: { from: '$value' } } } } as const]
      : []),
    ...(shape === undefined ? [] : [keeps(`read-${to.kind}`, shape)]),
    ...(fitting === undefined ? [] : [keeps('fits', fitting)]),
  ];
  const notes = [
    ...('date' in value ? [`${from.type}: is this the format it is written in?`] : []),
    ...('codes' in value && from.kind === 'text' ? [`${from.type}: are these its codes?`] : []),
    ...(plain && (fit === 'narrow' || fit === 'lossy' || fit === 'unknown' || fit === 'unbounded')
      ? [`decide: ${why}`]
      : []),
    ...(from.unsigned === true && fit === 'narrow' ? ['unsigned: numeric(20,0) takes every value'] : []),
    ...(shape === undefined ? [] : [`${from.type} into ${to.type}: what does not match is held back`]),
    ...(fitting === undefined
      ? []
      : ['rows that would lose something are held back; or say `lossy:` and why']),
  ];
  const column = {
    to: to.name,
    value,
    ...(rules.length > 0 ? { rules } : {}),
    ...(plain && fit === 'lossy' && fitting === undefined ? { lossy: why } : {}),
  };
  return { column, notes };
};
