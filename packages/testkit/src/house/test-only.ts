/** Finds the files of the product that only tests, benchmarks and examples import. */
import { posix } from 'node:path';
import { isTest, type Violation, type Workspace } from './imports.ts';

/** Programs start at these, so nothing in the product need import them. */
const isEntry = (path: string): boolean => /\/(main\.ts|bin\/[^/]+)$/.test(path);

const isSupport = (path: string): boolean => isTest(path) || /^(examples|packages\/testkit)\//.test(path);

const targetOf = (workspaces: readonly Workspace[], importer: string, from: string): string => {
  if (from.startsWith('.')) return posix.join(posix.dirname(importer), from);
  const [, name, module] = /^@perennial\/([^/]+)\/(.+)$/.exec(from) ?? [];
  return `${workspaces.find((one) => one.name === name)?.dir}/src/${module}.ts`;
};

/** `sources`: the text of every file, by its path. */
export const testOnlyFiles = (
  workspaces: readonly Workspace[],
  sources: ReadonlyMap<string, string>,
): Violation[] => {
  const [byProduct, bySupport] = [new Set<string>(), new Set<string>()];
  for (const [path, source] of sources)
    for (const [, from = ''] of source.matchAll(/(?:from |import |import\(|new URL\(|resolve\()'([^']+)'/g))
      (isSupport(path) ? bySupport : byProduct).add(targetOf(workspaces, path, from));
  return [...bySupport]
    .filter((path) => sources.has(path) && !byProduct.has(path))
    .filter((path) => !isSupport(path) && !isEntry(path) && !path.startsWith('packages/devstack/'))
    .map((where) => ({
      where,
      what: 'is imported only by tests',
      rule: 'move it into a folder named testing',
    }));
};
