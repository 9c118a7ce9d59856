/** The names by which a plan excludes things. */
import { exclusionKinds, type Plan } from '../plan/rules.ts';
import type { Feature } from '../schema-info/rules.ts';
import { splitTableName } from '../schema-info/table-name.ts';

export type IsExcluded = (kind: (typeof exclusionKinds)[number], name: string) => boolean;

/** The feature that stands for whatever the source's user cannot see. */
export const hiddenObjects = 'hidden objects';

export const featureName = ({ object, detail }: Feature): string => `${object} (${detail})`;

export const schemaOfObject = ({ source }: Pick<Plan, 'source'>, name: string): string | undefined =>
  source.kind === 'postgres' ? splitTableName(source.schema ?? 'public', name).schema : undefined;

export const excluder = (plan: Pick<Plan, 'source' | 'exclude'>): IsExcluded => {
  const excluded = new Set(
    (plan.exclude ?? []).flatMap((one) =>
      exclusionKinds.flatMap((kind) => (one[kind] ?? []).map((name) => `${kind} ${name}`)),
    ),
  );
  return (kind, name) =>
    excluded.has(`${kind} ${name}`) ||
    (kind !== 'columns' && kind !== 'features' && excluded.has(`schemas ${schemaOfObject(plan, name)}`));
};

export const isFeatureExcluded = (isExcluded: IsExcluded, feature: Feature): boolean => {
  const { table, column } = feature;
  if (isExcluded('features', featureName(feature))) return true;
  if (table === undefined) return false;
  return isExcluded('tables', table) || (column !== undefined && isExcluded('columns', `${table}.${column}`));
};
