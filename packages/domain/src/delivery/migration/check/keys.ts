/** Validates source keys, upsert keys and `mergeOn`. */

import { msg } from '@perennial/messages/message';
import type { Expression, TablePlan } from '../plan/rules.ts';
import type { SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { columnOf, error, sameSet, uniqueKeys, unknownColumn, warning } from './find.ts';
import type { Finding } from './rules.ts';

const unknownIn = (
  side: 'source' | 'target',
  table: TableInfo,
  names: readonly string[],
  path: string,
): Finding[] =>
  names.flatMap((name, i) =>
    columnOf(table, name)
      ? []
      : [
          unknownColumn(
            side,
            table.name,
            name,
            table.columns.map((column) => column.name),
            `${path}/${i}`,
          ),
        ],
  );

const nullableIn = (table: TableInfo, names: readonly string[]): string[] =>
  names.filter((name) => columnOf(table, name)?.nullable === true);

/** The effective source key, which orders the copy. */
export const keyColumnsOf = (plan: TablePlan, source: TableInfo): readonly string[] =>
  plan.key ?? source.primaryKey;

/** The columns that identify a row in the target. */
export const upsertKeyOf = (plan: TablePlan, target: TableInfo): readonly string[] =>
  plan.upsertKey ?? target.primaryKey;

export const keyFindings = (
  plan: TablePlan,
  source: TableInfo,
  engine: SchemaInfo['engine'],
  path: string,
): Finding[] => {
  const key = keyColumnsOf(plan, source);
  if (key.length === 0)
    return engine === 'mysql' && !source.query
      ? [warning(path, 'keyless', msg('key.noPrimaryKey', { table: source.name }), msg('remedy.sourceKey'))]
      : [];
  const missing = unknownIn('source', source, key, `${path}/key`);
  // A view declares no constraints, so its key is the author's word; the verification finds rows that break it.
  if (missing.length > 0 || source.view) return missing;
  const nullable = nullableIn(source, key);
  if (nullable.length > 0)
    return [
      error(`${path}/key`, 'key', msg('key.nullable', { columns: nullable }), msg('remedy.notNullOrNoKey')),
    ];
  return uniqueKeys(source).some((unique) => unique.every((name) => key.includes(name)))
    ? []
    : [
        error(
          `${path}/key`,
          'key',
          msg('key.notUnique', { table: source.name, columns: key }),
          msg('remedy.uniqueOrNoKey'),
        ),
      ];
};

/** The source columns that the expression passes through. */
const plainFrom = (value: Expression): string[] => {
  if ('newId' in value) return value.newId.flatMap(plainFrom);
  return 'from' in value ? [value.from] : [];
};

/** Warns if two source rows could get the same target key without `mergeOn`. */
const collisions = (
  plan: TablePlan,
  source: TableInfo,
  upsertKey: readonly string[],
  path: string,
): Finding[] => {
  const read = plan.columns
    .filter((column) => upsertKey.includes(column.to))
    .flatMap((c) => plainFrom(c.value));
  const kept = uniqueKeys(source).some((unique) => unique.every((name) => read.includes(name)));
  if (kept || source.query || plan.mergeOn !== undefined) return [];
  return [
    warning(
      path,
      'collide',
      msg('key.collision', { from: source.name, columns: upsertKey, to: plan.to }),
      msg('remedy.mergeOn', { columns: upsertKey.join(', ') }),
    ),
  ];
};

const unique = (target: TableInfo, key: readonly string[], path: string): Finding[] => {
  const nullable = nullableIn(target, key);
  if (nullable.length > 0)
    return [
      error(path, 'upsert-key', msg('key.nullableUpsert', { columns: nullable }), msg('remedy.notNull')),
    ];
  return uniqueKeys(target).some((one) => sameSet(one, key))
    ? []
    : [
        error(
          path,
          'upsert-key',
          msg('key.noUniqueIndex', { table: target.name, columns: key }),
          msg('remedy.uniqueIndex', {
            table: target.name,
            columns: key.map((name) => `"${name}"`).join(', '),
          }),
        ),
      ];
};

export const upsertKeyFindings = (
  plan: TablePlan,
  source: TableInfo,
  target: TableInfo,
  path: string,
): Finding[] => {
  const key = upsertKeyOf(plan, target);
  const at = plan.upsertKey ? `${path}/upsertKey` : path;
  if (key.length === 0)
    return [error(at, 'upsert-key', msg('key.noTargetKey', { table: target.name }), msg('remedy.targetKey'))];
  const missing = plan.upsertKey ? unknownIn('target', target, key, at) : [];
  if (missing.length > 0) return missing;
  const mapped = new Set(plan.columns.map((column) => column.to));
  const absent = key.filter((name) => !mapped.has(name));
  if (absent.length > 0)
    return [
      error(
        at,
        'upsert-key',
        msg('key.unmapped', { columns: absent }),
        uniqueKeys(source).length === 0 ? msg('remedy.mapOrKeyless') : msg('remedy.mapOrOtherKey'),
      ),
    ];
  if (target.deferrable?.some((one) => sameSet(one, key)))
    return [
      error(
        at,
        'upsert-key',
        msg('key.deferrable', { columns: key, table: target.name }),
        msg('remedy.deferrable'),
      ),
    ];
  const bad = plan.upsertKey ? unique(target, key, at) : [];
  return bad.length > 0 ? bad : collisions(plan, source, key, path);
};

export const mergeOnFindings = (plan: TablePlan, target: TableInfo, path: string): Finding[] => {
  const mapped = new Set(plan.columns.map((column) => column.to));
  return (plan.mergeOn ?? []).flatMap((name, i) =>
    mapped.has(name) ? [] : [unknownColumn('target', target.name, name, [...mapped], `${path}/mergeOn/${i}`)],
  );
};
