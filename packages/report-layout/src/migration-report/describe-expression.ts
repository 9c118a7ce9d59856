/** A plan's expressions and rules in words, for readers who do not know its syntax. */

import type { Condition, Expression, Rule } from '@perennial/domain/delivery/migration/plan/rules';
import type { Formatter } from './format.ts';

export const quoted = (text: string | null): string => (text === null ? 'NULL' : JSON.stringify(text));

const operandText = (one: Expression, fmt: Formatter): string =>
  'from' in one || 'constant' in one ? expressionText(one, fmt) : `(${expressionText(one, fmt)})`;

const conditionText = (test: Condition, fmt: Formatter): string => {
  const text = (one: Expression): string => operandText(one, fmt);
  const nested = (one: Condition): string => `(${conditionText(one, fmt)})`;
  if ('equals' in test) return test.equals.map(text).join(' = ');
  if ('null' in test) return `${text(test.null)} IS NULL`;
  if ('matches' in test) return `${text(test.matches.value)} ~ /${test.matches.pattern}/`;
  if ('in' in test) return `${text(test.in.value)} IN (${test.in.list.map(quoted).join(', ')})`;
  if ('check' in test) return `${test.check}(${text(test.value)})`;
  if ('not' in test) return `NOT ${nested(test.not)}`;
  return 'all' in test ? test.all.map(nested).join(' AND ') : test.any.map(nested).join(' OR ');
};

export const expressionText = (one: Expression, fmt: Formatter): string => {
  const { t } = fmt;
  const text = (operand: Expression): string => operandText(operand, fmt);
  const list = (operands: readonly Expression[]): string => operands.map(text).join(', ');
  if ('from' in one) return one.from;
  if ('constant' in one) return quoted(one.constant);
  if ('concat' in one)
    return one.concat.map(text).join(one.separator ? ` & ${quoted(one.separator)} & ` : ' & ');
  if ('coalesce' in one) return t('field.coalesce', { values: list(one.coalesce) });
  if ('part' in one)
    return t('field.part', {
      value: text(one.part.of),
      index: one.part.index,
      separator: quoted(one.part.separator),
    });
  if ('replace' in one)
    return t('field.replace', {
      value: text(one.replace.in),
      pattern: `/${one.replace.pattern}/`,
      text: quoted(one.replace.with),
    });
  if ('lookup' in one)
    return t('field.lookup', {
      column: `${one.lookup.table}.${one.lookup.value}`,
      key: list(one.lookup.key),
    });
  if ('targetLookup' in one) {
    const { table, value, by, key } = one.targetLookup;
    return t('field.targetLookup', { column: `${table}.${value}`, key: `${by.join(', ')} = ${list(key)}` });
  }
  if ('newId' in one) return t('field.newId', { key: list(one.newId) });
  if ('idOf' in one) return t('field.idOf', { table: one.idOf.table, key: list(one.idOf.key) });
  if ('codes' in one) return t('field.translate', { value: text(one.codes.of) });
  if ('convert' in one)
    return t('field.convert', {
      value: text(one.convert.of),
      factor: one.convert.factor,
      scale: one.convert.scale,
    });
  if ('date' in one) return t('field.date', { value: text(one.date.of), format: one.date.format });
  const { is, then, else: otherwise = { constant: null } } = one.when;
  return t('field.when', { test: conditionText(is, fmt), yes: text(then), no: text(otherwise) });
};

const ruleText = (rule: Rule, fmt: Formatter): string => {
  if ('unless' in rule) return fmt.t(`field.rule.${rule.action}`, { test: conditionText(rule.unless, fmt) });
  return 'fix' in rule ? rule.fix : fmt.t('field.rule.default', { value: quoted(rule.default) });
};

export const rulesText = (rules: readonly Rule[] | undefined, fmt: Formatter): string =>
  (rules ?? []).map((rule) => `${rule.id}: ${ruleText(rule, fmt)}`).join('\n');
