/** Checks what a plan uses to reach a different schema: queries, shared tables, new ids and lookups in the target. */

import { newIdOf } from '../expression/ids.ts';
import { allExpressions, expressionsOf, targetLookupsOf } from '../expression/lookup.ts';
import { planFinding } from '../message.ts';
import { isKeyless } from '../plan/keyless.ts';
import { parentColumns } from '../plan/parent-columns.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';
import { plansWriting } from '../plan/shared-tables.ts';
import { isNumeric } from '../reconciliation/amount-names.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { columnOf, tableOf } from './find.ts';
import { upsertKeyOf } from './keys.ts';
import { tablesWritten } from './reads.ts';
import type { Finding, PlanFacts } from './rules.ts';

const queryFindings = ({ queries = [], tables }: Plan, source: SchemaInfo): Finding[] =>
  queries.flatMap(({ name }, i) => {
    const found: Finding[] = [];
    const why = tableOf(source, name)?.query?.fault;
    if (why !== undefined)
      found.push(planFinding('error', `/queries/${i}`, 'mapping.queryRejected', { name, why }));
    if (source.tables.some((table) => table.name === name && !table.query))
      found.push(planFinding('error', `/queries/${i}/name`, 'mapping.queryName', { name }));
    for (const [j, { from, key, where, merge, splits, delta }] of tables.entries()) {
      const hasOptions = from === name && (key || where || merge || splits || delta?.by === 'updatedAt');
      if (hasOptions || merge?.some(({ table }) => table === name))
        found.push(planFinding('error', `/tables/${j}`, 'mapping.queryOptions', { name }));
    }
    return found;
  });

const existingRowsFindings = (plan: Plan, target: SchemaInfo): Finding[] =>
  (plan.existingRows ?? []).flatMap((table, i) => {
    const writers = plansWriting(plan, table);
    const path = `/existingRows/${i}`;
    if (writers.length === 0) return [planFinding('error', path, 'mapping.notWritten', { table })];
    return writers.some(isKeyless) && tableOf(target, table)?.primaryKey.length === 0
      ? [planFinding('error', path, 'mapping.existingNeedsKey', { table })]
      : [];
  });

/** One trigger captures a table's post-cutover writes, so its writers must identify rows in the same way. */
const sharedKeyFindings = ({ tables }: Plan, target: SchemaInfo): Finding[] => {
  const identities = new Map<string, string>();
  return tables.flatMap((plan, i) => {
    const to = tableOf(target, plan.to);
    if (to === undefined || isKeyless(plan)) return [];
    const key = upsertKeyOf(plan, to);
    return tablesWritten(plan).flatMap((table) => {
      const identity = JSON.stringify([plan.to, parentColumns(plan, key)[table] ?? key]);
      if (!identities.has(table)) identities.set(table, identity);
      return identities.get(table) === identity
        ? []
        : [planFinding('error', `/tables/${i}`, 'mapping.sharedKey', { table })];
    });
  });
};

const idKinds = ['integer', 'decimal', 'uuid'];

const idFindings = (table: TablePlan, plan: Plan, target: SchemaInfo, path: string): Finding[] => {
  const found: Finding[] = [];
  const expressions = expressionsOf(table);
  const own = newIdOf(table);
  if (expressions.filter((one) => 'newId' in one).length > (own ? 1 : 0))
    found.push(planFinding('error', path, 'mapping.newIdPlace', { table: table.name }));
  const to = tableOf(target, table.to);
  const column = own && to && columnOf(to, own.column);
  if (column && !idKinds.includes(column.kind))
    found.push(planFinding('error', path, 'mapping.newIdType', { column: column.name, type: column.type }));
  if (
    own &&
    plansWriting(plan, table.to).some(
      ({ columns }) =>
        !columns.some(({ to, value }) => to === own.column && ('newId' in value || 'idOf' in value)),
    )
  )
    found.push(planFinding('error', path, 'mapping.newIdMixed', { table: table.to, column: own.column }));
  for (const one of expressions) {
    if (!('idOf' in one)) continue;
    const parent = plan.tables.find(({ name }) => name === one.idOf.table);
    const needed = parent && newIdOf(parent)?.keyLength;
    const params = { table: one.idOf.table, given: one.idOf.key.length };
    if (needed === undefined) found.push(planFinding('error', path, 'mapping.noIdMap', params));
    else if (needed !== params.given)
      found.push(planFinding('error', path, 'mapping.idKeyLength', { ...params, needed }));
  }
  const back = allExpressions(Array.isArray(table.back) ? table.back.map(({ value }) => value) : []);
  if (back.some((one) => 'newId' in one || 'idOf' in one || 'targetLookup' in one))
    found.push(planFinding('error', `${path}/back`, 'mapping.forwardOnly', {}));
  return found;
};

const lookupFindings = (of: TablePlan, plan: Plan, { rights }: PlanFacts, path: string): Finding[] =>
  [...new Set(targetLookupsOf(of).map(({ table }) => table))].flatMap((table) => {
    if (rights?.target[table]?.includes('select') === false)
      return [planFinding('error', path, 'mapping.lookupRights', { table })];
    return plansWriting(plan, table).length > 0 && !plan.existingRows?.includes(table)
      ? [planFinding('error', path, 'mapping.lookupWritten', { table })]
      : [];
  });

const onMergeFindings = (table: TablePlan, target: SchemaInfo, path: string): Finding[] => {
  const to = tableOf(target, table.to);
  return table.columns.flatMap(({ to: name, onMerge }, i) => {
    const column = onMerge && to && columnOf(to, name);
    if (!column) return [];
    const canSum = isNumeric(column) && !upsertKeyOf(table, to).includes(name);
    return table.mergeOn && (onMerge === 'first' || canSum)
      ? []
      : planFinding('error', `${path}/columns/${i}`, 'values.onMerge', { column: name });
  });
};

export const mappingFindings = (
  plan: Plan,
  source: SchemaInfo,
  target: SchemaInfo,
  facts: PlanFacts,
): Finding[] => [
  ...queryFindings(plan, source),
  ...existingRowsFindings(plan, target),
  ...sharedKeyFindings(plan, target),
  ...plan.tables.flatMap((table, i) => [
    ...idFindings(table, plan, target, `/tables/${i}`),
    ...onMergeFindings(table, target, `/tables/${i}`),
    ...lookupFindings(table, plan, facts, `/tables/${i}`),
    ...(table.mergeOn && table.splits?.length && plan.cutover
      ? [planFinding('error', `/tables/${i}/splits`, 'mapping.mergedSplits', { table: table.name })]
      : []),
  ]),
];
