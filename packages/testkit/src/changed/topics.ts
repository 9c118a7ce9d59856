/** Relates files by their paths. Imports cannot, because the registries import every feature. */
import { areas } from '../house/areas.ts';

/** Words in paths that stand for a feature of another name. */
const synonyms: Record<string, string> = {
  'wave': 'upgrade',
  'site-data': 'upgrade',
  'data-loss': 'upgrade',
  'scratch-rehearsal': 'upgrade',
  'copy-table': 'migration',
  'database': 'migration',
  'legacy-erp': 'migration',
  'clocks': 'sla',
  'erasure': 'people',
  'reconcile': 'recovery',
  'watchdog': 'recovery',
  'restore': 'backup',
  'monitoring': 'monitor',
  'passkey': 'identity',
};

/** Folders of the layers that are not features, but have tests in several of them. */
export const platformTopics: readonly string[] = ['backup', 'search', 'quarterly-report', 'form'];

/** Tests that cover a whole layer: the pattern of a changed file, and those of its tests. */
export const layerTests: Record<string, string[]> = {
  '{docs/**,*.md}': [
    'packages/testkit/src/docs/*',
    'packages/operator/src/settings/*',
    'services/console/src/web/features/platform/manual/*',
  ],
  'workflows/README.md': ['workflows/definitions/src/readme.test.ts', 'packages/testkit/src/docs/*'],
  'deploy/**': ['packages/operator/src/deploy/*'],
  '**/env.ts': ['packages/operator/src/settings/*'],
  '**/messages/**': ['packages/messages/src/**'],
  'packages/features/src/*/*/{meta,records,api}.ts': ['packages/testkit/src/generate/*'],
  '{packages/features/src/*/*/{api.ts,api/**},packages/service-kit/src/**}': [
    'packages/operator/src/client-types.test.ts',
    'services/intake/src/*',
  ],
  'services/console/src/web/**': ['test/e2e/journeys/console-screens*.test.ts'],
  'workflows/definitions/src/**': [
    'workflows/worker/src/replay/**',
    'workflows/worker/src/bundle.slow.test.ts',
  ],
};

const areaFolder = new RegExp(`/(${areas.join('|')})/`);

/** The features that a path names, as a folder or as words of a file's name, also in the plural. */
export const topicsOf = (path: string, features: readonly string[]): string[] => {
  const words = `-${path.replace(areaFolder, '/').replaceAll(/[/.]/g, '-')}-`;
  return [...features, ...Object.keys(synonyms)]
    .filter((name) => words.includes(`-${name}-`) || words.includes(`-${name}s-`))
    .map((name) => synonyms[name] ?? name);
};
