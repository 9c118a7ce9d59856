/** What a test file's path says about it. */
import { matchesGlob } from 'node:path';

export type TestKind = 'journey' | 'flow' | 'store' | 'server' | 'slow' | 'unit';

const suffixKinds: readonly TestKind[] = ['flow', 'store', 'server', 'slow'];

export const kindOf = (path: string): TestKind =>
  path.startsWith('test/')
    ? 'journey'
    : (suffixKinds.find((kind) => path.endsWith(`.${kind}.test.ts`)) ?? 'unit');

export const usesServers = (path: string): boolean => ['flow', 'store', 'server'].includes(kindOf(path));

export const isSoakFile = (path: string): boolean => path.endsWith('.soak.test.ts');

/** Such a file is never part of `npm test`, however short it is. */
export const isSlowByName = (path: string): boolean => ['journey', 'slow'].includes(kindOf(path));

/** The feature in `packages/features/src` that holds the file, if any. */
export const featureOf = (path: string): string | undefined =>
  /^packages\/features\/src\/[^/]+\/([^/]+)\//.exec(path)?.[1];

export const matchesAny = (path: string, patterns: readonly string[]): boolean =>
  patterns.some((pattern) => (/[*{]/.test(pattern) ? matchesGlob(path, pattern) : path === pattern));
