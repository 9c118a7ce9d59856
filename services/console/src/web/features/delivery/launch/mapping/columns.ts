/** Converts a plan's column to a row of the mapping form, and back. What the form cannot show is kept. */

import type { ColumnPlan, Expression, Fix, Rule } from '@perennial/domain/delivery/migration/plan/rules';
import { isSameValue } from '@perennial/domain/input/yaml/edit';

export const valueKinds = [
  'from',
  'constant',
  'codes',
  'date',
  'newId',
  'idOf',
  'targetLookup',
  'lookup',
  'concat',
  'other',
] as const;

export type ColumnRow = {
  to: string;
  how: (typeof valueKinds)[number];
  from?: string;
  /** The rest of a key of several columns. */
  moreFrom?: string[];
  lookupTable?: string;
  lookupBy?: string[];
  lookupValue?: string;
  /** A key that is not found gives NULL, instead of quarantining the row. */
  orNull?: boolean;
  /** The lookup adds up all rows with the key; see `sums.ts`. */
  isSummed?: boolean;
  /** Converts a copied or looked-up number, as from 万元 to yuan, to `scale` decimals. */
  factor?: string;
  scale?: number;
  constant?: string;
  format?: string;
  table?: string;
  codes?: { old?: string; new?: string }[];
  fixes?: Fix[];
  /** The column as the plan has it. */
  planned?: ColumnPlan;
};

/** The source columns that expressions, rules or splits read. */
export const columnsRead = (value: unknown): string[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, inner]) => {
        if (key === 'map') return [];
        return key === 'from' && typeof inner === 'string' ? inner : columnsRead(inner);
      })
    : [];

const plainExpressionOf = ({
  how,
  from,
  moreFrom = [],
  lookupTable = '',
  lookupBy = [],
  lookupValue = '',
  orNull,
  constant = '',
  format = '',
  table = '',
  codes = [],
  planned,
}: ColumnRow): Expression | undefined => {
  const old = planned?.value;
  if (how === 'other') return old;
  if (how === 'constant') return { constant };
  if (from === undefined) return undefined;
  const of = { from };
  const key = [of, ...moreFrom.map((name) => ({ from: name }))];
  const lookup = {
    table: lookupTable,
    by: lookupBy,
    key,
    value: lookupValue,
    ...(orNull && { else: 'null' as const }),
  };
  switch (how) {
    case 'from':
      return of;
    case 'newId':
      return { newId: key };
    case 'idOf':
      return { idOf: { table, key } };
    case 'targetLookup':
      return { targetLookup: lookup };
    case 'lookup':
      return { lookup };
    case 'concat':
      return { concat: constant === '' ? key : [{ constant }, ...key], separator: '-' };
    case 'date':
      return { date: { ...(old && 'date' in old && old.date), of, format } };
    case 'codes': {
      const map = Object.fromEntries(codes.map((code) => [code.old ?? '', code.new ?? '']));
      return { codes: { ...(old && 'codes' in old && old.codes), of, map } };
    }
  }
};

const expressionOf = (row: ColumnRow): Expression | undefined => {
  const { how, factor, scale = 2 } = row;
  const of = plainExpressionOf(row);
  return of && factor && (how === 'from' || how === 'lookup') ? { convert: { of, factor, scale } } : of;
};

const fixesIn = (rules: readonly Rule[]): Fix[] => rules.flatMap((rule) => ('fix' in rule ? rule.fix : []));

export const rowOf = (planned: ColumnPlan): ColumnRow => {
  const { to, rules = [] } = planned;
  const { of: value, ...conversion } =
    'convert' in planned.value ? planned.value.convert : { of: planned.value };
  const other: ColumnRow = { to, how: 'other', fixes: fixesIn(rules), planned };
  const [from, ...moreFrom] = new Set(columnsRead(value));
  const lookup = ('targetLookup' in value && value.targetLookup) || ('lookup' in value && value.lookup);
  const prefix = 'concat' in value && value.concat[0];
  const row: ColumnRow = {
    ...other,
    ...conversion,
    how: valueKinds.find((kind) => kind in value) ?? 'other',
    from,
    moreFrom,
    ...(lookup && {
      lookupTable: lookup.table,
      lookupBy: lookup.by,
      lookupValue: lookup.value,
      orNull: lookup.else === 'null',
    }),
    ...(prefix && 'constant' in prefix && { constant: prefix.constant ?? '' }),
    ...('constant' in value && { constant: value.constant ?? '' }),
    ...('date' in value && { format: value.date.format }),
    ...('idOf' in value && { table: value.idOf.table }),
    ...('codes' in value && {
      codes: Object.entries(value.codes.map).map(([old, now]) => ({ old, new: now })),
    }),
  };
  return isSameValue(expressionOf(row), planned.value) ? row : other;
};

/** Returns undefined for a row without a value: its column is not written. */
export const columnOf = (row: ColumnRow): ColumnPlan | undefined => {
  const { to, fixes = [], planned } = row;
  const value = expressionOf(row);
  const kept = (planned?.rules ?? []).filter((rule) => !('fix' in rule) || fixes.includes(rule.fix));
  const added = fixes
    .filter((fix) => !fixesIn(kept).includes(fix))
    .map((fix): Rule => ({ id: fix, action: 'fix', fix }));
  const rules = [...added, ...kept];
  return value && { ...planned, to, value, rules: rules.length > 0 ? rules : undefined };
};
