/** One column of the target: what is written to it, and whether it fits. */

import { msg } from '@perennial/messages/message';
import type { ColumnPlan, Condition, Rule } from '../plan/rules.ts';
import type { ColumnInfo, TableInfo } from '../schema-info/rules.ts';
import { conversionOf } from '../value/conversion.ts';
import { type Cast, castOf } from './cast.ts';
import { columnOf, error, finding, unknownColumn, warning } from './find.ts';
import type { ValueType } from './form.ts';
import { infer, inferTest } from './infer.ts';
import { failsOnNull } from './null-guard.ts';
import type { Finding } from './rules.ts';
import { type Scope, withValue } from './scope.ts';

export type ColumnContext = {
  scope: Scope;
  target: TableInfo;
  /** Rules of the whole row. */
  rowRules: readonly Rule[];
  /** Whether the plan sets a time zone for zoneless timestamps. */
  zoned: boolean;
};

type Fixed = { type: ValueType; nulledByFix: boolean };

/** Fixes run in their order, before any condition. */
const afterFixes = (type: ValueType, rules: readonly Rule[]): Fixed =>
  rules.reduce<Fixed>(
    (now, rule) => {
      if (rule.action !== 'fix') return now;
      if ('default' in rule) {
        const forms = now.type.nullable ? [...now.type.forms, { literal: rule.default }] : now.type.forms;
        return { type: { nullable: false, forms }, nulledByFix: false };
      }
      return rule.fix.startsWith('null-if')
        ? { type: { ...now.type, nullable: true }, nulledByFix: true }
        : now;
    },
    { type, nulledByFix: false },
  );

const rejectsRow = (rule: Rule): rule is Extract<Rule, { unless: unknown }> =>
  rule.action === 'reject' || rule.action === 'stop';

/** Whether the condition tests more than nullness. */
const looksAtValue = (test: Condition): boolean => {
  if ('null' in test) return false;
  if ('not' in test) return looksAtValue(test.not);
  if ('all' in test) return test.all.some(looksAtValue);
  return 'any' in test ? test.any.some(looksAtValue) : true;
};

const guardRemedy = msg('remedy.guard');

const castFinding = (cast: Cast, column: ColumnPlan, path: string): Finding[] => {
  if (cast.fit === 'exact') return [];
  const { fit, why, remedy } = cast;
  const guarded = column.rules?.some((rule) => rejectsRow(rule) && looksAtValue(rule.unless)) === true;
  const known = column.lossy !== undefined;

  if (fit === 'never') return [error(`${path}/value`, 'type', why, remedy ?? msg('remedy.otherColumn'))];
  if (fit === 'unknown') return [warning(`${path}/value`, 'type', why, msg('remedy.rehearse'))];
  if (guarded || (known && fit !== 'parse')) return [];
  const message = msg('cast.quarantined', { why });
  if (fit === 'parse' || fit === 'unbounded') {
    const way = remedy === undefined ? guardRemedy : [remedy, guardRemedy];
    return [warning(`${path}/value`, fit, message, msg('remedy.inspectAnd', { steps: way }))];
  }
  // Misfits are quarantined, not lost, so only a conversion that affects nearly every row is an error.
  const level = fit === 'lossy' ? 'error' : 'warning';
  const say = remedy ?? msg('remedy.lossy', { guard: guardRemedy });
  return [finding(level, path, fit, message, say)];
};

const nullFinding = (
  { type, nulledByFix }: Fixed,
  column: ColumnPlan,
  { rowRules, scope }: ColumnContext,
  path: string,
): Finding[] => {
  if (!type.nullable) return [];
  if (type.forms.length === 0)
    return [
      error(
        `${path}/value`,
        'not-null',
        msg('column.alwaysNull', { column: column.to }),
        msg('remedy.giveValue'),
      ),
    ];
  const meant = nulledByFix ? { from: '$value' } : column.value;
  const rules = nulledByFix ? (column.rules ?? []) : [...(column.rules ?? []), ...rowRules];
  if (rules.some((rule) => rejectsRow(rule) && failsOnNull(rule.unless, meant))) return [];
  // A file cannot declare a column NOT NULL. An empty cell that the target refuses quarantines its row.
  const level = scope.source.engine === 'files' ? 'warning' : 'error';
  return [
    finding(level, path, 'not-null', msg('column.mayBeNull', { column: column.to }), msg('remedy.nullRule')),
  ];
};

/** Deduplicates findings across a value's possible types. */
const distinct = (findings: readonly Finding[]): Finding[] => [
  ...new Map(findings.map((one) => [`${one.code} ${one.path} ${one.message}`, one])).values(),
];

const fits = (
  fixed: Fixed,
  column: ColumnPlan,
  to: ColumnInfo,
  context: ColumnContext,
  path: string,
): Finding[] => {
  // Conversions between types apply only to a column that is taken as it is.
  const casts = fixed.type.forms.map((form) =>
    'from' in column.value || 'literal' in form || !conversionOf(form, to)
      ? castOf(form, to, context.zoned)
      : castOf(
          { kind: form.kind === 'bits' ? 'bytes' : 'other', type: `expression(${form.type})` },
          to,
          context.zoned,
        ),
  );
  const needless =
    column.lossy !== undefined && casts.length > 0 && casts.every((one) => one.fit === 'exact');
  return [
    ...distinct(casts.flatMap((one) => castFinding(one, column, path))),
    ...(needless
      ? [
          finding(
            'info',
            `${path}/lossy`,
            'needless',
            msg('column.notLossy', { column: column.to }),
            msg('remedy.remove', { field: 'lossy' }),
          ),
        ]
      : []),
    ...(to.nullable ? [] : nullFinding(fixed, column, context, path)),
  ];
};

const routineCodes = ['parse', 'unbounded', 'not-null'];

const isRoutine = ({ level, code }: Finding, { source }: Scope): boolean =>
  source.engine === 'files' && level === 'warning' && routineCodes.includes(code);

export const columnFindings = (column: ColumnPlan, context: ColumnContext, path: string): Finding[] => {
  const { scope, target } = context;
  const { type, findings } = infer(column.value, scope, `${path}/value`);
  const fixed = afterFixes(type, column.rules ?? []);
  const inner = withValue(scope, fixed.type);
  const tests = (column.rules ?? []).flatMap((rule, i) =>
    'unless' in rule ? inferTest(rule.unless, inner, `${path}/rules/${i}/unless`) : [],
  );
  const to = columnOf(target, column.to);
  const names = target.columns.map((one) => one.name);
  if (!to)
    return [unknownColumn('target', target.name, column.to, names, `${path}/to`), ...findings, ...tests];
  const routine = { table: target.name, column: to.name };
  const misfits = fits(fixed, column, to, context, path).map((one) =>
    isRoutine(one, scope) ? { ...one, routine } : one,
  );
  return [...findings, ...tests, ...misfits];
};

/** Columns that must be written and are not. */
export const unmappedFindings = (
  columns: readonly ColumnPlan[],
  target: TableInfo,
  path: string,
): Finding[] => {
  const mapped = new Set(columns.map((column) => column.to));
  return target.columns
    .filter((to) => !mapped.has(to.name) && !to.nullable && !to.hasDefault && !to.generated)
    .map((to) =>
      error(
        path,
        'unmapped',
        msg('column.unmapped', { column: to.name, type: to.type, table: target.name }),
        msg('remedy.mapColumn', { column: to.name }),
      ),
    );
};
