/** What a draft says about the source's sequences, large objects and features. */
import { english } from '@perennial/messages/message';
import { columnsRead } from '../check/reads.ts';
import { excluder, featureName, isFeatureExcluded } from '../coverage/exclusions.ts';
import { sequencePairs, sequencesOf } from '../coverage/sequences.ts';
import type { Exclusion, Plan, TablePlan } from '../plan/rules.ts';
import type { DatabaseObject, Feature, SchemaInfo } from '../schema-info/rules.ts';

/** Sequences that continue in the target's sequence of the same name, because no column links them to one. */
export const draftSequences = (tables: TablePlan[], source: SchemaInfo, target: SchemaInfo): string[] => {
  const linked = new Set(sequencePairs({ tables }, source, target).map(({ from }) => from.name));
  const inTarget = new Set(sequencesOf(target).map(({ name }) => name));
  const copied = new Set(tables.map(({ from }) => from));
  return sequencesOf(source)
    .filter(
      ({ name, tables: users }) =>
        users.length === 0 || (!linked.has(name) && users.some((one) => copied.has(one))),
    )
    .map(({ name }) => name)
    .filter((name) => inTarget.has(name));
};

/** Excludes, for the signers to see, the sequences of drafted columns that no sequence of the target continues. */
export const sequenceExclusions = (
  plan: Pick<Plan, 'source' | 'tables' | 'sequences' | 'targetSequences' | 'exclude'>,
  source: SchemaInfo,
  target: SchemaInfo,
): Exclusion[] => {
  const isExcluded = excluder(plan);
  const paired = new Set(sequencePairs(plan, source, target).map(({ from }) => from.name));
  const read = new Map(plan.tables.map((table) => [table.from, columnsRead(table)]));
  // The author may yet map an open column to one that has a sequence.
  const isDrafted = ({ tables, columns }: DatabaseObject): boolean =>
    columns?.some(({ table, column }) => read.get(table)?.has(column)) ??
    tables.some((table) => read.has(table));
  const sequences = sequencesOf(source)
    .filter((one) => isDrafted(one) && !paired.has(one.name) && !isExcluded('sequences', one.name))
    .map(({ name }) => name);
  return sequences.length === 0 ? [] : [{ reason: english('scope.sequenceOwn.reason'), sequences }];
};

/** A column of type `oid` may get its first large object during the run. */
export const usesLargeObjects = ({ engine, objects = [], tables }: SchemaInfo): boolean =>
  engine === 'postgres' &&
  (objects.some(({ kind }) => kind === 'largeObjects') ||
    tables.some(({ view, columns }) => !view && columns.some(({ type }) => type === 'oid')));

export const openFeatures = (
  plan: Pick<Plan, 'source' | 'exclude'>,
  { features = [] }: SchemaInfo,
): Feature[] => {
  const isExcluded = excluder(plan);
  return features.filter((feature) => !isFeatureExcluded(isExcluded, feature));
};

const understood = ['rowHistory', 'extensionTable', 'notExported'] as const;

/** Features whose loss is understood are excluded for the signers to see. An unrecognised one needs its author's reason. */
export const featureExclusions = (open: readonly Feature[]): Exclusion[] =>
  understood.flatMap((kind) => {
    const features = open.filter((feature) => feature.kind === kind).map(featureName);
    return features.length === 0 ? [] : [{ reason: english(`scope.${kind}.reason`), features }];
  });
