/** Everything that holds data in the source is either migrated or excluded by name. */

import { excluder, featureName, hiddenObjects, schemaOfObject } from '../coverage/exclusions.ts';
import { findingsOf, type Item, listSource } from '../coverage/list.ts';
import { targetSequenceFindings } from '../coverage/target-sequences.ts';
import { planFinding } from '../message.ts';
import { exclusionKinds, type Plan } from '../plan/rules.ts';
import type { DatabaseObject, SchemaInfo } from '../schema-info/rules.ts';
import type { Finding } from './rules.ts';

type Kind = (typeof exclusionKinds)[number];

/** A sequence that fills a column follows that column; any other is called by the application itself. */
export const standaloneSequences = ({ objects = [] }: SchemaInfo): DatabaseObject[] =>
  objects.filter(({ kind, tables }) => kind === 'sequence' && tables.length === 0);

/** An exclusion that is signed must be true, and must name something. */
const exclusionFindings = (plan: Plan, source: SchemaInfo): Finding[] => {
  if (plan.exclude === undefined) return [];
  const names = [...source.tables, ...(source.objects ?? [])].map(({ name }) => name);
  const copied = [...plan.tables.map(({ from }) => from), ...(plan.sequences ?? [])];
  const existing: Record<Kind, ReadonlySet<string | undefined>> = {
    schemas: new Set(names.map((name) => schemaOfObject(plan, name))),
    tables: new Set(names),
    sequences: new Set(names),
    features: new Set([hiddenObjects, ...(source.features ?? []).map(featureName)]),
    columns: new Set(
      source.tables.flatMap((table) => table.columns.map(({ name }) => `${table.name}.${name}`)),
    ),
  };
  const migrated: typeof existing = {
    schemas: new Set(copied.map((name) => schemaOfObject(plan, name))),
    tables: new Set(copied),
    sequences: new Set(copied),
    features: new Set(),
    columns: new Set(
      plan.tables.flatMap(({ from, columns }) =>
        columns.flatMap(({ value }) => ('from' in value ? [`${from}.${value.from}`] : [])),
      ),
    ),
  };
  return plan.exclude.flatMap((one, i) =>
    exclusionKinds.flatMap((kind) =>
      (one[kind] ?? []).flatMap((name, j): Finding[] => {
        const path = `/exclude/${i}/${kind}/${j}`;
        if (migrated[kind].has(name)) return [planFinding('error', path, 'scope.alsoMigrated', { name })];
        return existing[kind].has(name) ? [] : [planFinding('warning', path, 'scope.notInSource', { name })];
      }),
    ),
  );
};

const sequenceFindings = (plan: Plan, source: SchemaInfo, target: SchemaInfo): Finding[] =>
  (plan.sequences ?? []).flatMap((sequence, i): Finding[] => {
    const [from, to] = [source, target].map(({ objects }) =>
      objects?.find(({ kind, name }) => kind === 'sequence' && name === sequence),
    );
    const path = `/sequences/${i}`;
    if (!from) return [planFinding('error', path, 'scope.sequenceMissing', { sequence })];
    return from.denied || to?.denied
      ? [planFinding('error', path, 'scope.sequenceRights', { sequence })]
      : [];
  });

const largeObjectFindings = ({ largeObjects, source, exclude = [] }: Plan): Finding[] => {
  if (!largeObjects) return [];
  if (source.kind !== 'postgres')
    return [planFinding('error', '/largeObjects', 'largeObjects.notPostgres', {})];
  return exclude.some((one) => one.largeObjects)
    ? [planFinding('error', '/largeObjects', 'scope.alsoMigrated', { name: 'largeObjects' })]
    : [];
};

export const accountingFindings = (plan: Plan, source: SchemaInfo, target: SchemaInfo): Finding[] => [
  ...findingsOf(listSource(plan, source, target)),
  ...exclusionFindings(plan, source),
  ...sequenceFindings(plan, source, target),
  ...targetSequenceFindings(plan, target),
  ...largeObjectFindings(plan),
];

const codeOf = ({ tables, objects = [] }: SchemaInfo): DatabaseObject[] => [
  ...tables.flatMap(({ name, view, query }): DatabaseObject[] =>
    view && !query ? [{ kind: 'view', name, tables: [] }] : [],
  ),
  ...objects.filter(({ kind }) => kind !== 'sequence' && kind !== 'largeObjects'),
];

/** A migration moves data, not code: the views, routines, triggers and the like that the target has no namesake of. */
export const notCarried = (plan: Plan, source: SchemaInfo, target: SchemaInfo): DatabaseObject[] => {
  const isExcluded = excluder(plan);
  const inTarget = new Set(codeOf(target).map((one) => JSON.stringify(one)));
  return codeOf(source).filter(
    (one) => !inTarget.has(JSON.stringify(one)) && !isExcluded('tables', one.tables[0] ?? one.name),
  );
};

/** Sequences whose column is numbered differently in the target, and tables without columns. */
export const itemsNotCarried = (items: readonly Item[]): DatabaseObject[] =>
  items
    .filter(({ outcome }) => outcome === 'notCarried')
    .map(({ kind, name }) => ({ kind: kind === 'sequences' ? 'sequence' : 'definition', name, tables: [] }));
