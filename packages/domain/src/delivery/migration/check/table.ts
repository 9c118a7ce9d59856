/** One table of the plan against both schemas. */

import { msg } from '@perennial/messages/message';
import { planFinding } from '../message.ts';
import { isKeyless } from '../plan/keyless.ts';
import type { ColumnPlan, Plan, Split, TablePlan } from '../plan/rules.ts';
import { isFileKind } from '../plan/source-kind.ts';
import type { SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { columnFindings, unmappedFindings } from './column.ts';
import {
  columnOf,
  error,
  sameSet,
  tableOf,
  uniqueKeys,
  unknownColumn,
  unknownTable,
  warning,
} from './find.ts';
import { infer, inferTest } from './infer.ts';
import { keylessFindings } from './keyless.ts';
import { keyFindings, mergeOnFindings, upsertKeyFindings } from './keys.ts';
import type { Finding } from './rules.ts';
import { partsOf, type Scope, scopeOf } from './scope.ts';
import { tableFeatureFindings } from './table-features.ts';

type Sides = { plan: Plan; source: SchemaInfo; target: SchemaInfo };

const zoned = ({ source }: Plan): boolean => source.timeZone !== undefined;

const rowRuleFindings = ({ rules = [] }: TablePlan, scope: Scope, path: string): Finding[] =>
  rules.flatMap((rule, i) => {
    if ('unless' in rule) return inferTest(rule.unless, scope, `${path}/rules/${i}/unless`);
    if ('fix' in rule) return [];
    const message = msg('column.defaultOnTable', { id: rule.id });
    return [error(`${path}/rules/${i}`, 'fix', message, msg('remedy.moveRule'))];
  });

const mergeFindings = (
  { merge = [] }: TablePlan,
  from: TableInfo,
  source: SchemaInfo,
  path: string,
): Finding[] =>
  merge.flatMap(({ table, on }, i) => {
    const at = `${path}/merge/${i}`;
    const other = tableOf(source, table);
    if (!other) return [unknownTable('source', source, table, `${at}/table`)];
    const unknown = [from, other].flatMap((side) =>
      on.flatMap((name, j) =>
        columnOf(side, name)
          ? []
          : [
              unknownColumn(
                'source',
                side.name,
                name,
                side.columns.map((one) => one.name),
                `${at}/on/${j}`,
              ),
            ],
      ),
    );
    if (unknown.length > 0 || uniqueKeys(other).some((key) => sameSet(key, on))) return unknown;
    const message = msg('key.joinNotUnique', { table, from: from.name, on });
    // Files declare no keys, so duplicate matches are found only when reading.
    if (isFileKind(source.engine))
      return [
        warning(`${at}/on`, 'key', msg('key.joinQuarantined', { why: message }), msg('remedy.joinUnique')),
      ];
    return [error(`${at}/on`, 'key', message, msg('remedy.joinUniqueKey'))];
  });

type Written = { columns: readonly ColumnPlan[]; scope: Scope; target: TableInfo; path: string };

const writtenFindings = (
  { columns, scope, target, path }: Written,
  table: TablePlan,
  plan: Plan,
): Finding[] => {
  const context = { scope, target, rowRules: table.rules ?? [], zoned: zoned(plan) };
  return [
    ...columns.flatMap((column, i) => columnFindings(column, context, `${path}/${i}`)),
    ...unmappedFindings(columns, target, path),
  ];
};

const splitKey = (split: Split, into: TableInfo, path: string): Finding[] => {
  const mapped = new Set(split.columns.map((column) => column.to));
  const absent = into.primaryKey.filter((name) => !mapped.has(name));
  if (into.primaryKey.length > 0 && absent.length === 0) return [];
  const why = into.primaryKey.length === 0 ? msg('key.missing') : msg('key.unmapped', { columns: absent });
  const message = msg('key.splitUnmatched', { table: into.name, why });
  return [error(path, 'upsert-key', message, msg('remedy.splitKey'))];
};

const splitFindings = (
  split: Split,
  table: TablePlan,
  scope: Scope,
  sides: Sides,
  path: string,
): Finding[] => {
  const whole = infer(split.of, scope, `${path}/of`);
  const into = tableOf(sides.target, split.into);
  if (!into) return [...whole.findings, unknownTable('target', sides.target, split.into, `${path}/into`)];
  const columns = {
    columns: split.columns,
    scope: partsOf(scope, whole.type),
    target: into,
    path: `${path}/columns`,
  };
  return [
    ...whole.findings,
    ...tableFeatureFindings(into, `${path}/into`),
    ...splitKey(split, into, path),
    ...writtenFindings(columns, table, sides.plan),
  ];
};

export const tableFindings = (table: TablePlan, sides: Sides, path: string): Finding[] => {
  const from = tableOf(sides.source, table.from);
  const to = tableOf(sides.target, table.to);
  const splitTables = (table.splits ?? []).flatMap((split, i) =>
    tableOf(sides.target, split.into)
      ? []
      : [unknownTable('target', sides.target, split.into, `${path}/splits/${i}/into`)],
  );
  if (!from || !to)
    return [
      ...(from ? [] : [unknownTable('source', sides.source, table.from, `${path}/from`)]),
      ...(to ? [] : [unknownTable('target', sides.target, table.to, `${path}/to`)]),
      ...splitTables,
    ];
  if (from.query?.fault !== undefined) return [];
  if (table.columns.length === 0)
    return [planFinding('error', path, 'scope.noColumns', { from: from.name, to: to.name })];
  const scope = { ...scopeOf(table, from, sides.source), target: sides.target };
  const columns = { columns: table.columns, scope, target: to, path: `${path}/columns` };
  return [
    ...mergeFindings(table, from, sides.source, path),
    ...keyFindings(table, from, sides.source.engine, path),
    ...tableFeatureFindings(to, `${path}/to`),
    ...(isKeyless(table)
      ? keylessFindings(table, sides.plan, path)
      : upsertKeyFindings(table, from, to, path)),
    ...mergeOnFindings(table, to, path),
    ...writtenFindings(columns, table, sides.plan),
    ...(table.splits ?? []).flatMap((split, i) =>
      splitFindings(split, table, scope, sides, `${path}/splits/${i}`),
    ),
    ...rowRuleFindings(table, scope, path),
  ];
};
