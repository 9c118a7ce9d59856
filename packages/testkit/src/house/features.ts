/** The import rules among the folders of `packages/features`. */
import { createRequire } from 'node:module';
import { basename, join, posix } from 'node:path';
import type { FeatureMeta } from '@perennial/feature-kit/define';
import { featuresFolder, featuresWith } from '../generate/registries.ts';
import { areas } from './areas.ts';

/** The folders that have a `meta.ts`, each with the modules that it may import. The other folders are the platform. */
export type Modules = ReadonlyMap<string, readonly string[]>;

export const modulesOf = (root: string): Modules => {
  const load = createRequire(import.meta.url);
  return new Map(
    featuresWith(root, 'meta').map((name) => {
      const { meta }: { meta: FeatureMeta } = load(join(root, featuresFolder, name, 'meta.ts'));
      return [basename(name), meta.uses ?? []];
    }),
  );
};

/** These assemble the modules. */
const startUp = ['registry', 'store.ts', 'open-store.ts', 'api-deps.ts'];

/** The product file has a section for upgrades and for each service, so all of them read it. */
const sharedModule = 'product';

/** Returns the rule that an import breaks, if any. */
export const featureRule = (path: string, from: string, modules: Modules): string | undefined => {
  if (!path.startsWith(`${featuresFolder}/`) || !from.startsWith('.')) return undefined;
  const file = posix.relative(featuresFolder, path);
  const [area = '', own] = file.split('/');
  const [otherArea = '', other = '', part, name] = posix.join(posix.dirname(file), from).split('/');
  if (startUp.includes(area) || !areas.includes(otherArea) || own === other) return undefined;
  if (areas.includes(area) && areas.indexOf(otherArea) > areas.indexOf(area))
    return `${area} comes before ${otherArea} in areas.ts: move the code down, or declare a hook`;
  if (part === 'api.ts' || (part === 'api' && name !== 'index.ts'))
    return `a feature imports the routes of ${other} only through its api/index.ts`;
  if (!modules.has(other) || other === sharedModule) return undefined;
  const uses = own === undefined ? undefined : modules.get(own);
  if (!uses) return 'the platform reaches a module only through a registry';
  return uses.includes(other) ? undefined : `add '${other}' to \`uses\` in ${own}/meta.ts`;
};
