/**
 * Inverts expressions: computes the old-system values that produce a given result. Each inverse is only a
 * candidate; the caller verifies it by mapping the row forward.
 */
import { isComputed } from '../check/find.ts';
import { compileExpression } from '../expression/compile.ts';
import { compileCondition } from '../expression/condition.ts';
import { clockOf } from '../expression/date.ts';
import { lookupKey } from '../expression/lookup.ts';
import type { Expression } from '../plan/rules.ts';
import type { ColumnInfo, TableInfo } from '../schema-info/rules.ts';
import { canonicalOf } from '../value/canonical.ts';
import { readNumber } from '../value/number-text.ts';
import { Trace } from '../value/trace.ts';
import type { ZoneClock } from '../value/zone-clock.ts';
import type { CellReader, Cells } from './cells.ts';
import { quotient } from './quotient.ts';
import { dateWriter } from './write-date.ts';
import { wallClock, writtenAs } from './written-as.ts';

/** Updates the cells. Returns false if the value cannot be produced. */
export type PutValue = (value: string | null, cells: Cells) => boolean;

export type Put = {
  /** Columns of the old system that it changes. */
  writes: readonly string[];
  /** Order of application. 0: whole columns; 1: parts of shared columns; 2: lookups. */
  rank: number;
  put: PutValue;
};

export type PutContext = {
  source: TableInfo;
  reader: CellReader;
  /** The new system's column; undefined within an expression, where values are text. */
  to?: ColumnInfo | undefined;
  /** Time zone of the old system's zoneless timestamps. */
  clock: ZoneClock | undefined;
};

type Of<K extends string> = Extract<Expression, Record<K, unknown>>;

/** Pseudo-column for the split item being rebuilt. */
export const item = '$item';

const from = ({ from: name }: Of<'from'>, { source, to, clock }: PutContext): Put | undefined => {
  if (name === item) return { writes: [item], rank: 0, put: (value, cells) => !!cells.set(item, value) };
  const column = source.columns.find((one) => one.name === name);
  if (column === undefined || isComputed(column)) return undefined;
  const written = to === undefined ? (text: string) => text : writtenAs(to, column, clock);
  const put: PutValue = (value, cells) => !!cells.set(name, value === null ? null : written(value));
  return { writes: [name], rank: 0, put };
};

const all = (puts: readonly Put[], put: PutValue): Put => ({
  writes: [...new Set(puts.flatMap(({ writes }) => writes))],
  rank: Math.max(0, ...puts.map(({ rank }) => rank)),
  put,
});

/** A single variable operand is what remains between the constants. Several are split at the separator. */
const concat = ({ concat: operands, separator = '' }: Of<'concat'>, inner: PutContext): Put | undefined => {
  const parts = operands.map((one) => ('constant' in one ? one.constant : putOf(one, inner)));
  const puts = parts.filter((part): part is Put => typeof part === 'object' && part !== null);
  if (puts.length === 0 || parts.includes(undefined) || parts.includes(null)) return undefined;
  if (puts.length > 1 && separator === '') return undefined;
  const cut = (value: string): string[] | undefined => {
    if (puts.length > 1) return value.split(separator);
    const at = parts.findIndex((part) => typeof part === 'object');
    const [before, after] = [parts.slice(0, at), parts.slice(at + 1)];
    const head = before.map((part) => `${part}${separator}`).join('');
    const tail = after.map((part) => `${separator}${part}`).join('');
    if (value.length < head.length + tail.length || !value.startsWith(head) || !value.endsWith(tail))
      return undefined;
    return [
      ...before.map(String),
      value.slice(head.length, value.length - tail.length),
      ...after.map(String),
    ];
  };
  return all(puts, (value, cells) => {
    if (value === null) return puts.every(({ put }) => put(null, cells));
    const texts = cut(value);
    return (
      texts?.length === parts.length &&
      parts.every((part, i) =>
        typeof part === 'object' ? part?.put(texts[i] ?? '', cells) : part === texts[i],
      )
    );
  });
};

/** The first operand decides wherever it is not NULL. */
const coalesce = ({ coalesce: operands }: Of<'coalesce'>, inner: PutContext): Put | undefined => {
  const [first, ...others] = operands.map((one) => putOf(one, inner));
  if (first === undefined) return undefined;
  const puts = [first, ...others.filter((put) => put !== undefined)];
  return all(puts, (value, cells) =>
    value === null ? puts.every(({ put }) => put(null, cells)) : first.put(value, cells),
  );
};

const part = ({ part: { of, separator, index } }: Of<'part'>, inner: PutContext): Put | undefined => {
  const whole = putOf(of, inner);
  if (whole === undefined) return undefined;
  const evaluate = compileExpression(of, inner.reader.scope);
  return {
    ...whole,
    rank: Math.max(1, whole.rank),
    put: (value, cells) => {
      const parts = inner.reader.text(evaluate, cells)?.split(separator) ?? [];
      if (value?.includes(separator)) return false;
      if (value === null && parts.length >= index) return false;
      if (value === null) return true;
      while (parts.length < index) parts.push('');
      parts[index - 1] = value;
      return whole.put(parts.join(separator), cells);
    },
  };
};

const lookup = ({ lookup: asked }: Of<'lookup'>, inner: PutContext): Put | undefined => {
  const puts = asked.key.map((one) => putOf(one, inner));
  const keys = puts.filter((put) => put !== undefined);
  if (keys.length < puts.length) return undefined;
  const evaluate = compileExpression({ lookup: asked }, inner.reader.scope);
  return {
    ...all(keys, (value, cells) => {
      // Keep a key that already yields the value: several keys may, and some have no lookup row.
      const stands = value !== null || asked.else === 'null';
      if (stands && inner.reader.text(evaluate, cells) === value) return true;
      if (value === null) return keys.every(({ put }) => put(null, cells));
      const rows = inner.reader.scope.lookup(asked.table, asked.by, asked.value);
      const found = [...rows].find(([, text]) => text === value);
      const texts = found?.[0].split(lookupKey(['', ''])) ?? [];
      return texts.length === keys.length && keys.every(({ put }, i) => put(texts[i] ?? '', cells));
    }),
    rank: 2,
  };
};

/** Formats a code's mapped value as the new system's column prints it. */
const printedBy = ({ to, clock }: PutContext): ((text: string) => string | null) => {
  if (to === undefined) return (text) => text;
  const canonical = canonicalOf(to, { clock, lossy: true });
  return (text) => canonical(text, new Trace());
};

const codes = (
  { codes: { of, map, else: otherwise } }: Of<'codes'>,
  context: PutContext,
): Put | undefined => {
  const known = putOf(of, { ...context, to: undefined });
  if (known === undefined) return undefined;
  const printed = printedBy(context);
  const meanings = Object.entries(map).map(([code, text]) => [code, printed(text)] as const);
  return {
    ...known,
    put: (value, cells) => {
      const [code] = meanings.find(([, meant]) => meant === value && value !== null) ?? [];
      if (code !== undefined) return known.put(code, cells);
      return value === null || otherwise === 'keep' ? known.put(value, cells) : false;
    },
  };
};

/** Used if the column declares no scale. */
const defaultScale = 12;

const convert = ({ convert: { of, factor } }: Of<'convert'>, inner: PutContext): Put | undefined => {
  const number = putOf(of, inner);
  const by = readNumber(factor);
  if (number === undefined || by === undefined) return undefined;
  const column = inner.source.columns.find(({ name }) => number.writes.includes(name));
  const scale = column?.kind === 'integer' ? 0 : (column?.scale ?? defaultScale);
  return {
    ...number,
    put: (value, cells) => {
      const text = value === null ? null : quotient(value, by, scale);
      return text !== undefined && number.put(text, cells);
    },
  };
};

const date = ({ date: { of, format, zone } }: Of<'date'>, inner: PutContext): Put | undefined => {
  const text = putOf(of, inner);
  if (text === undefined) return undefined;
  const write = dateWriter(format);
  const clock = clockOf(zone) ?? inner.clock;
  return {
    ...text,
    put: (value, cells) => {
      const moment = value === null ? undefined : wallClock(value, clock);
      if (value !== null && moment === undefined) return false;
      return text.put(moment === undefined ? null : write(moment), cells);
    },
  };
};

/** Uses the row's current branch, or the other one if it has no inverse. */
const when = ({ when: { is, then, else: otherwise } }: Of<'when'>, inner: PutContext): Put | undefined => {
  const branches = [then, otherwise ?? { constant: null }].map((one) => putOf(one, inner));
  const puts = branches.filter((put) => put !== undefined);
  if (puts.length === 0) return undefined;
  const { reader } = inner;
  const condition = compileCondition(is, (e) => compileExpression(e, reader.scope));
  return {
    ...all(puts, (value, cells) => {
      const [yes, no] = branches;
      const [first, second] = reader.holds(condition, cells) ? [yes, no] : [no, yes];
      return first?.put(value, cells) ?? second?.put(value, cells) ?? false;
    }),
    rank: Math.max(1, ...puts.map(({ rank }) => rank)),
  };
};

/** Undefined if the expression has no inverse. */
export const putOf = (expression: Expression, context: PutContext): Put | undefined => {
  const inner = { ...context, to: undefined };
  if ('from' in expression) return from(expression, context);
  if ('constant' in expression) return undefined;
  if ('concat' in expression) return concat(expression, inner);
  if ('coalesce' in expression) return coalesce(expression, context);
  if ('part' in expression) return part(expression, inner);
  // Assumes that the pattern no longer matches; the round-trip check verifies this.
  if ('replace' in expression) return putOf(expression.replace.in, inner);
  if ('lookup' in expression) return lookup(expression, inner);
  if ('codes' in expression) return codes(expression, context);
  if ('convert' in expression) return convert(expression, inner);
  if ('date' in expression) return date(expression, inner);
  return 'when' in expression ? when(expression, context) : undefined;
};
