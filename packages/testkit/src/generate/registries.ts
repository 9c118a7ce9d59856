/** A registry is a static list of imports: the file of one name from every feature that has it. */
import { globSync } from 'node:fs';
import { basename, join } from 'node:path';
import { areas } from '../house/areas.ts';

export const featuresFolder = 'packages/features/src';

type Registry = {
  /** What each file exports, and the registry too. */
  name: string;
  /** `list` has an item for each file, `flat` also accepts arrays, and `table` merges objects. */
  shape: 'list' | 'flat' | 'table';
};

const registries: Record<string, Registry> = {
  api: { name: 'routes', shape: 'flat' },
  checks: { name: 'checksAt', shape: 'list' },
  cli: { name: 'commands', shape: 'list' },
  evidence: { name: 'evidence', shape: 'list' },
  gates: { name: 'gates', shape: 'table' },
  hooks: { name: 'hooks', shape: 'list' },
  intake: { name: 'intakeWork', shape: 'list' },
  jobs: { name: 'jobs', shape: 'list' },
  records: { name: 'records', shape: 'table' },
  report: { name: 'reports', shape: 'flat' },
};

/** Each as `area/name`. They are sorted by name, so that moving one to another area changes no order. */
export const featuresWith = (root: string, file: string): string[] =>
  globSync(`{${areas.join(',')}}/*/${file}.ts`, { cwd: join(root, featuresFolder) })
    .map((path) => path.slice(0, -`/${file}.ts`.length))
    .sort((a, b) => (basename(a) < basename(b) ? -1 : 1));

const identifier = (feature: string, name: string): string =>
  `${basename(feature)}-${name}`.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());

export const registrySource = (file: string, { name, shape }: Registry, features: string[]): string => {
  const imports = features.map(
    (feature) => `import { ${name} as ${identifier(feature, name)} } from '../${feature}/${file}.ts';\n`,
  );
  const items = features
    .map((feature) => `  ${shape === 'table' ? '...' : ''}${identifier(feature, name)},\n`)
    .join('');
  const value = { list: `[\n${items}]`, flat: `[\n${items}].flat()`, table: `{\n${items}}` }[shape];
  return `${imports.join('')}\nexport const ${name} = ${value};\n`;
};

/** The source of each registry, by path. */
export const registryFiles = (root: string): [string, string][] =>
  Object.entries(registries).map(([file, registry]) => [
    `${featuresFolder}/registry/${file}.ts`,
    registrySource(file, registry, featuresWith(root, file)),
  ]);
