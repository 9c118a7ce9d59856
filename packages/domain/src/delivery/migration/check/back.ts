/** Checks which post-cutover writes can be replicated back. */

import { msg } from '@perennial/messages/message';
import { CellReader } from '../back/cells.ts';
import { reverseColumns } from '../back/columns.ts';
import { reverseKeyOf } from '../back/key.ts';
import { listedBecause } from '../back/listed.ts';
import { putOf } from '../back/put.ts';
import { clockOf } from '../expression/date.ts';
import { allExpressions } from '../expression/lookup.ts';
import { parentColumns } from '../plan/parent-columns.ts';
import type { ColumnPlan, Plan, TablePlan } from '../plan/rules.ts';
import { isFileSource } from '../plan/source-kind.ts';
import type { SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { columnOf, error, finding, isComputed, tableOf, unknownColumn, warning } from './find.ts';
import { upsertKeyOf } from './keys.ts';
import type { Finding } from './rules.ts';

type Sides = { plan: Plan; from: TableInfo; to: TableInfo; target: SchemaInfo };

const listedRemedy = msg('remedy.backListed');

/** Each system computes it from the other columns, so reverse replication only compares it. */
export const isComputedOnBothSides = (
  { to: name, value }: ColumnPlan,
  from: TableInfo,
  to: TableInfo,
): boolean =>
  'from' in value &&
  [columnOf(from, value.from), columnOf(to, name)].every((column) => column && isComputed(column));

const ownFindings = ({ back, columns }: TablePlan, { from, to }: Sides, path: string): Finding[] => {
  if (!Array.isArray(back)) return [];
  const there = from.columns.map(({ name }) => name);
  const written = columns.map((column) => column.to);
  return back.flatMap(({ to: name, value }, i) => [
    ...(columnOf(from, name)
      ? []
      : [unknownColumn('source', from.name, name, there, `${path}/back/${i}/to`)]),
    ...allExpressions([value]).flatMap((one) =>
      'from' in one && !written.includes(one.from)
        ? [unknownColumn('target', to.name, one.from, written, `${path}/back/${i}/value`)]
        : [],
    ),
  ]);
};

const tableFindings = (table: TablePlan, sides: Sides, path: string): Finding[] => {
  const { plan, from, to, target } = sides;
  const { irreversible = [], source } = plan;
  const context = { source: from, reader: new CellReader(() => new Map()), clock: clockOf(source.timeZone) };
  const columns = reverseColumns(table.columns, to, context);
  const upsertKey = upsertKeyOf(table, to);
  const made = new Set(columns.flatMap(({ put }) => put?.writes ?? []));
  const found: Finding[] = [];
  if (!reverseKeyOf(table, from, to, upsertKey, columns))
    found.push(
      error(
        path,
        'back',
        msg('reverse.keyMissing', { to: to.name, from: from.name }),
        msg('remedy.mapSourceKey', { from: from.name, alternative: listedRemedy }),
      ),
    );
  const computed = table.columns.map((column) => isComputedOnBothSides(column, from, to));
  for (const [i, { to: name, put }] of columns.entries())
    if (put === undefined && !computed[i] && !irreversible.includes(`${to.name}.${name}`))
      found.push(
        warning(
          `${path}/columns/${i}`,
          'back',
          msg('reverse.columnUnmapped', { to: to.name, column: name, from: from.name }),
          msg('remedy.irreversibleColumn', { table: to.name, column: name }),
        ),
      );
  for (const [i, split] of (table.splits ?? []).entries()) {
    const whole = putOf(split.of, { ...context, to: undefined });
    const parents = parentColumns(table, upsertKey)[split.into] ?? [];
    for (const name of whole?.writes ?? []) made.add(name);
    if (whole !== undefined && parents.length === upsertKey.length) continue;
    const why = whole
      ? msg('reverse.splitLacksKey', { into: split.into, table: to.name })
      : msg('reverse.splitNoColumn');
    found.push(
      error(`${path}/splits/${i}`, 'back', msg('reverse.split', { into: split.into, why }), listedRemedy),
    );
  }
  for (const { to: name } of Array.isArray(table.back) ? table.back : []) made.add(name);
  const unfilled = from.columns.filter(
    ({ name, nullable, hasDefault, generated }) => !nullable && !hasDefault && !generated && !made.has(name),
  );
  if (unfilled.length > 0)
    found.push(
      error(
        path,
        'back',
        msg('reverse.requiredColumns', {
          to: to.name,
          from: from.name,
          columns: unfilled.map(({ name }) => name),
        }),
        msg('remedy.backValue', { column: unfilled[0]?.name ?? '', alternative: listedRemedy }),
      ),
    );
  const written = new Set(table.columns.map((column) => column.to));
  const fresh = to.columns.filter(
    (column) =>
      !isComputed(column) && !written.has(column.name) && !irreversible.includes(`${to.name}.${column.name}`),
  );
  if (fresh.length > 0)
    found.push(
      finding(
        'info',
        path,
        'back',
        msg('reverse.newColumns', { columns: fresh.map(({ name }) => `"${to.name}.${name}"`) }),
        msg('remedy.listIrreversible'),
      ),
    );
  return [...found, ...ownFindings(table, { plan, from, to, target }, path)];
};

/** Applies only to `reverse-delta`; other strategies merely record post-cutover writes. */
export const reverseFindings = (plan: Plan, source: SchemaInfo, target: SchemaInfo): Finding[] => {
  if (plan.rollback?.strategy !== 'reverse-delta' || isFileSource(plan.source)) return [];
  return plan.tables.flatMap((table, i) => {
    const path = `/tables/${i}`;
    const [from, to] = [tableOf(source, table.from), tableOf(target, table.to)];
    const listed = listedBecause(plan, table);
    if (listed === 'chosen' || !from || !to) return [];
    if (listed === undefined) return tableFindings(table, { plan, from, to, target }, path);
    return [
      error(path, 'back', msg('reverse.impossible', { table: to.name, why: listed.why }), listedRemedy),
    ];
  });
};
