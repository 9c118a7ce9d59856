/** Compiles cleansing rules. Fixes change a value and record that; conditions only test it. */

import { msg } from '@perennial/messages/message';
import { type Cell, type Evaluate, type Holds, UnusablePlan } from '../expression/cell.ts';
import { compileCondition } from '../expression/condition.ts';
import type { Expression, Rule, RuleAction } from '../plan/rules.ts';
import type { ValueKind } from '../schema-info/rules.ts';
import { type Apply, fixOf, trimZeroBytes } from './fix/fixes.ts';

/** Returns the fixed value and adds the IDs of the fixes that changed it to `cell.fixed`. */
export type ApplyFixes = (text: string | null, cell: Cell) => string | null;

type OneFix = { id: string; apply: Apply } | { id: string; default: string };

const applyAll =
  (fixes: readonly OneFix[]): ApplyFixes =>
  (before, cell) => {
    let text = before;
    for (const fix of fixes) {
      const next = 'default' in fix ? (text ?? fix.default) : text === null ? null : fix.apply(text);
      if (next === text) continue;
      cell.fixed.push(fix.id);
      text = next;
    }
    return text;
  };

/** `kind` selects binary or text padding. Returns undefined if there are no fixes. */
export const compileFixes = (rules: readonly Rule[], kind: ValueKind): ApplyFixes | undefined => {
  const fixes = rules.flatMap((rule): OneFix[] => {
    if (rule.action !== 'fix') return [];
    if ('default' in rule) return [{ id: rule.id, default: rule.default }];
    const apply = rule.fix === 'trim-padding' && kind === 'bytes' ? trimZeroBytes : fixOf[rule.fix];
    return [{ id: rule.id, apply }];
  });
  return fixes.length === 0 ? undefined : applyAll(fixes);
};

/** Fixes of a whole table, for every text read from the source. */
export const compileTableFixes = (rules: readonly Rule[]): ApplyFixes | undefined => {
  const misplaced = rules.find((rule) => 'default' in rule);
  if (misplaced !== undefined) throw new UnusablePlan(msg('plan.defaultOnTable', { id: misplaced.id }));
  return compileFixes(rules, 'text');
};

export type ValidationRule = { id: string; action: Exclude<RuleAction, 'fix'>; holds: Holds };

export const compileConditions = (
  rules: readonly Rule[],
  operand: (e: Expression) => Evaluate,
): ValidationRule[] =>
  rules.flatMap((rule) =>
    rule.action === 'fix'
      ? []
      : [{ id: rule.id, action: rule.action, holds: compileCondition(rule.unless, operand) }],
  );
