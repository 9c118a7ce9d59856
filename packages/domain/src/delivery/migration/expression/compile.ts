/** Expressions of a plan as functions of a row: built once for a table, called for every row. */

import { msg } from '@perennial/messages/message';
import type { Expression } from '../plan/rules.ts';
import { changeRules } from '../reconciliation/rules.ts';
import { readNumber } from '../value/number-text.ts';
import { amountIn } from '../value/sheet-cell.ts';
import { type Evaluate, type Scope, UnusablePlan } from './cell.ts';
import { compileCondition } from './condition.ts';
import { converter, isRounded } from './convert.ts';
import { compileDate } from './date.ts';
import { ambiguous, lookupKey } from './lookup.ts';
import { compilePattern } from './pattern.ts';

type Of<K extends string> = Extract<Expression, Record<K, unknown>>;

const shown = (text: string): string => (text.length > 60 ? `${text.slice(0, 60)}…` : text);

const concat = ({ separator = '' }: Of<'concat'>, parts: readonly Evaluate[]): Evaluate => {
  return (row, cell) => {
    let text = '';
    for (let i = 0; i < parts.length; i++) {
      const part = parts[i]?.(row, cell) ?? null;
      if (part === null) return null;
      text += i === 0 ? part : separator + part;
    }
    return text;
  };
};

const coalesce = (
  { coalesce: written }: Of<'coalesce'>,
  parts: readonly Evaluate[],
  { changes }: Scope,
): Evaluate => {
  const fallback = changes && parts[written.findIndex((one) => 'constant' in one)];
  return (row, cell) => {
    for (const part of parts) {
      const text = part(row, cell);
      if (text === null) continue;
      if (part === fallback) cell.fixed.push(changeRules.defaulted);
      return text;
    }
    return null;
  };
};

const part = ({ part: { separator, index } }: Of<'part'>, of: Evaluate): Evaluate => {
  return (row, cell) => of(row, cell)?.split(separator, index)[index - 1] ?? null;
};

const replace = ({ replace: { pattern: source, with: by } }: Of<'replace'>, of: Evaluate): Evaluate => {
  const pattern = compilePattern(source);
  if ('fault' in pattern)
    throw new UnusablePlan(msg('plan.unusablePattern', { pattern: source, detail: pattern.fault }));
  return (row, cell) => {
    const text = of(row, cell);
    return text === null ? null : pattern.replace(text, by);
  };
};

const lookup = (
  { lookup: { table, by, value, else: otherwise } }: Of<'lookup'>,
  key: readonly Evaluate[],
  mapOf: Scope['targetLookup'],
  { changes }: Scope,
): Evaluate => {
  if (mapOf === undefined) throw new UnusablePlan(msg('mapping.forwardOnly'));
  const map = mapOf(table, by, value);
  return (row, cell) => {
    const parts: string[] = [];
    for (const one of key) {
      const text = one(row, cell);
      if (text === null) return null;
      parts.push(text);
    }
    const found = map.get(lookupKey(parts));
    if (found === ambiguous)
      return cell.refuse(
        'lookup.missing',
        msg('mapping.ambiguous', { table, key: parts.map(shown).join(', ') }),
      );
    if (found !== undefined) return found;
    if (otherwise !== 'null')
      return cell.refuse(
        'lookup.missing',
        msg('row.lookupMissing', { table, key: parts.map(shown).join(', ') }),
      );
    if (changes) cell.fixed.push(changeRules.lookupMissed);
    return null;
  };
};

const newId = (table: string | undefined, key: readonly Evaluate[], { id }: Scope): Evaluate => {
  if (id === undefined) throw new UnusablePlan(msg('mapping.forwardOnly'));
  return (row, cell) => {
    const parts = key.map((one) => one(row, cell));
    if (!parts.every((text) => text !== null)) return null;
    if (parts.some((text) => text.includes('\0'))) return cell.refuse('value.nul', msg('mapping.nulInKey'));
    return (
      id(table, parts) ??
      cell.refuse('lookup.missing', msg('mapping.noId', { key: parts.map(shown).join(', ') }))
    );
  };
};

const codes = (
  { codes: { map, else: otherwise = 'reject' } }: Of<'codes'>,
  of: Evaluate,
  { changes }: Scope,
): Evaluate => {
  const known = new Map(Object.entries(map));
  return (row, cell) => {
    const text = of(row, cell);
    if (text === null) return null;
    const found = known.get(text);
    if (found !== undefined) return found;
    if (changes) cell.fixed.push(changeRules.codeUnmapped);
    if (otherwise === 'keep') return text;
    return otherwise === 'null'
      ? null
      : cell.refuse('codes.unknown', msg('row.unknownCode', { code: shown(text) }));
  };
};

const convert = (
  { convert: { factor, scale } }: Of<'convert'>,
  of: Evaluate,
  { changes, isSheet }: Scope,
): Evaluate => {
  const by = readNumber(factor);
  if (by === undefined) throw new UnusablePlan(msg('plan.badFactor', { factor }));
  const times = converter(by, scale);
  return (row, cell) => {
    const given = of(row, cell);
    if (given === null) return null;
    const text = isSheet ? amountIn(given, scale + by.digits.length - 1) : given;
    if (changes && isRounded(text, by, scale)) {
      if (changes === 'exact') return cell.refuse('convert.rounds', msg('values.rounds', { factor, scale }));
      cell.lost = true;
    }
    return times(text) ?? cell.refuse('convert.number', msg('row.notDecimal'));
  };
};

/** @throws UnusablePlan for unknown columns, patterns, formats and the like. */
export const compileExpression = (expression: Expression, scope: Scope): Evaluate => {
  const operand = (e: Expression): Evaluate => compileExpression(e, scope);
  if ('from' in expression) return scope.column(expression.from);
  if ('constant' in expression) return () => expression.constant;
  if ('concat' in expression) return concat(expression, expression.concat.map(operand));
  if ('coalesce' in expression) return coalesce(expression, expression.coalesce.map(operand), scope);
  if ('part' in expression) return part(expression, operand(expression.part.of));
  if ('replace' in expression) return replace(expression, operand(expression.replace.in));
  if ('lookup' in expression)
    return lookup(expression, expression.lookup.key.map(operand), scope.lookup, scope);
  if ('targetLookup' in expression)
    return lookup(
      { lookup: expression.targetLookup },
      expression.targetLookup.key.map(operand),
      scope.targetLookup,
      scope,
    );
  if ('newId' in expression) return newId(undefined, expression.newId.map(operand), scope);
  if ('idOf' in expression) return newId(expression.idOf.table, expression.idOf.key.map(operand), scope);
  if ('codes' in expression) return codes(expression, operand(expression.codes.of), scope);
  if ('convert' in expression) return convert(expression, operand(expression.convert.of), scope);
  if ('date' in expression) return compileDate(expression.date, operand(expression.date.of), scope.isSheet);
  const { is, then, else: otherwise } = expression.when;
  const holds = compileCondition(is, operand);
  const yes = operand(then);
  const no = operand(otherwise ?? { constant: null });
  return (row, cell) => (holds(row, cell) ? yes(row, cell) : no(row, cell));
};
