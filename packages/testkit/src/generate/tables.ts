/** The modules' plain data, copied into `domain` so that no package of the platform has to import a module. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { RecordType } from '@perennial/domain/platform/record/define';
import type { RecordLayout } from '@perennial/domain/platform/record/layout';
import type { FeatureMeta } from '@perennial/feature-kit/define';
import { featuresFolder, featuresWith } from './registries.ts';

type Exports<T> = Partial<Record<string, T>>;

/** The exports of the file of this name, by feature. */
export const importAll = <T>(root: string, file: string): Promise<[string, Exports<T>][]> =>
  Promise.all(
    featuresWith(root, file).map(
      async (feature): Promise<[string, Exports<T>]> => [
        feature,
        await import(pathToFileURL(join(root, featuresFolder, feature, `${file}.ts`)).href),
      ],
    ),
  );

/** The export that is named after its file. */
const loadAll = async <T>(root: string, file: string): Promise<[string, T][]> =>
  (await importAll<T>(root, file)).map(([feature, { [file]: value }]) => {
    if (value === undefined) throw new Error(`${feature}/${file}.ts has no export named ${file}`);
    return [feature, value];
  });

/** @throws Error if two features declare the same key. */
export const merged = <From, T>(
  features: [string, From][],
  part: (from: From) => Record<string, T> | undefined,
): [string, T][] => {
  const owners = new Map<string, string>();
  return features.flatMap(([feature, from]) => {
    const entries = Object.entries(part(from) ?? {});
    for (const [key] of entries) {
      if (owners.has(key))
        throw new Error(`${owners.get(key)} and ${feature} both declare ${key}; rename one`);
      owners.set(key, feature);
    }
    return entries;
  });
};

export const tableOf = (name: string, entries: [string, unknown][]): string => {
  const lines = entries.map(([key, value]) => `  ${JSON.stringify(key)}: ${JSON.stringify(value)},\n`);
  return `export const ${name} = {\n${lines.join('')}} as const;\n`;
};

const layoutOf = ({ name, prefix, indexes, sortBy, customerPath }: RecordType): RecordLayout => ({
  name,
  prefix,
  indexes,
  sortBy,
  customerPath,
});

export const tableFiles = async (root: string): Promise<[string, string][]> => {
  const metas = await loadAll<FeatureMeta>(root, 'meta');
  const records = merged(await loadAll<Record<string, RecordType>>(root, 'records'), (types) => types);
  const handled = featuresWith(root, 'jobs');
  for (const [feature, { jobs, periodicTasks }] of metas)
    if ((jobs || periodicTasks) && !handled.includes(feature))
      throw new Error(`${feature}/meta.ts declares background work; handle it in ${feature}/jobs.ts`);
  const tables = [
    tableOf(
      'moduleJobs',
      merged(metas, (meta) => meta.jobs),
    ),
    tableOf(
      'modulePeriodicGroups',
      merged(metas, (meta) => meta.periodicGroups),
    ),
    tableOf(
      'modulePeriodicTasks',
      merged(metas, (meta) => meta.periodicTasks),
    ),
    tableOf(
      'permissions',
      merged(metas, (meta) => meta.permissions),
    ),
    tableOf(
      'errorStatuses',
      merged(metas, (meta) => meta.errors),
    ),
    tableOf(
      'subjectLinks',
      merged(metas, (meta) => meta.subjects),
    ),
    tableOf(
      'recordLayouts',
      records.map(([collection, type]) => [collection, layoutOf(type)]),
    ),
  ];
  return [['packages/domain/src/generated/features.ts', tables.join('\n')]];
};
