/** Derives an old-system row's key from the new system's row. */
import type { ColumnPlan, TablePlan } from '../plan/rules.ts';
import type { ColumnInfo, TableInfo } from '../schema-info/rules.ts';
import { type Cells, textOf } from './cells.ts';
import type { ReverseColumn } from './columns.ts';

export type ReverseKey = {
  /** New-system columns to capture so that a deleted row can be located, upsert key first. */
  noted: readonly string[];
  /** The old system's key columns. */
  old: readonly string[];
  /** The old key, from the values of `noted`. */
  oldKey: (noted: readonly (string | null)[]) => readonly string[] | undefined;
  /** Whether `oldKey` is exact, because the mapping does not alter the key. */
  plain: boolean;
  /** Key equality in the old system, which ignores padding in fixed-width columns. */
  isSame: (a: readonly string[], b: readonly string[]) => boolean;
};

const isPadded = ({ type }: ColumnInfo): boolean => /^(char|character|bpchar)\b(?! varying)/i.test(type);

const isWhole = ({ kind, scale }: ColumnInfo): boolean =>
  kind === 'integer' || (kind === 'decimal' && scale === 0);

const readsAlike = (from: ColumnInfo | undefined, to: ColumnInfo | undefined): boolean =>
  from !== undefined &&
  to !== undefined &&
  ((isWhole(from) && isWhole(to)) || (from.kind === to.kind && ['text', 'uuid', 'date'].includes(from.kind)));

const keepsValue = (column: ColumnPlan, source: TableInfo, target: TableInfo): boolean => {
  const { to, value, rules = [] } = column;
  return (
    'from' in value &&
    rules.every((rule) => rule.action !== 'fix') &&
    readsAlike(
      source.columns.find(({ name }) => name === value.from),
      target.columns.find(({ name }) => name === to),
    )
  );
};

/** Undefined if the old key cannot be derived from the new system's columns. */
export const reverseKeyOf = (
  { columns: plans, key, rules = [] }: TablePlan,
  source: TableInfo,
  target: TableInfo,
  upsertKey: readonly string[],
  columns: readonly ReverseColumn[],
): ReverseKey | undefined => {
  const whole = columns.flatMap(({ to, put }) => (put?.rank === 0 ? [{ to, put }] : []));
  const recognised = whole.filter(({ to }) => upsertKey.includes(to));
  const named = key ?? source.primaryKey;
  const old = named.length > 0 ? named : [...new Set(recognised.flatMap(({ put }) => put.writes))];
  const takes = (name: string): boolean =>
    target.columns.some((column) => column.name === name && !column.nullable);
  const makers = old.map(
    (name) =>
      recognised.find(({ put }) => put.writes.includes(name)) ??
      whole.find(({ to, put }) => put.writes.includes(name) && takes(to)),
  );
  if (old.length === 0 || makers.includes(undefined)) return undefined;
  const puts = makers.filter((maker) => maker !== undefined);
  const padded = old.map((name) => source.columns.some((one) => one.name === name && isPadded(one)));
  const noted = [...new Set([...upsertKey, ...puts.map(({ to }) => to)])];
  return {
    noted,
    old,
    oldKey: (values) => {
      const cells: Cells = new Map();
      for (const { to, put } of puts)
        if (!put.put(values[noted.indexOf(to)] ?? null, cells)) return undefined;
      const texts = old.map((name) => textOf(cells.get(name)));
      return texts.every((text) => text !== null) ? texts : undefined;
    },
    isSame: (a, b) =>
      a.every((text, i) => text === b[i] || (padded[i] === true && text.trimEnd() === b[i]?.trimEnd())),
    plain:
      named.length > 0 &&
      rules.every((rule) => rule.action !== 'fix') &&
      puts.every(({ to }) => plans.some((plan) => plan.to === to && keepsValue(plan, source, target))),
  };
};
