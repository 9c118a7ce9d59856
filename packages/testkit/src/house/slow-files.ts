/** Decides from the recorded times which files `npm test` leaves to `npm run test:slow`. */
import { kindOf, usesServers } from './test-kind.ts';
import type { Times } from './times.ts';

const slowMs = 15_000;

const isSlowByName = (path: string): boolean => ['journey', 'slow'].includes(kindOf(path));
const featureOf = (path: string): string | undefined => /^packages\/features\/src\/([^/]+)\//.exec(path)?.[1];

/** Longest first. Each feature's quickest file on real servers is never listed, so that `npm test` covers every feature. */
export const slowFilesOf = (times: Times): string[] => {
  const files = Object.entries(times)
    .filter(([path]) => !isSlowByName(path))
    // Set-up time would blame a worker's first file for the imports of all.
    .map(([path, { testMs }]) => ({ path, testMs }))
    .sort((a, b) => b.testMs - a.testMs);
  const quickestOf = new Map(
    files.filter(({ path }) => usesServers(path)).map(({ path }) => [featureOf(path), path]),
  );
  return files
    .filter(
      ({ path, testMs }) => testMs > slowMs && !(featureOf(path) && quickestOf.get(featureOf(path)) === path),
    )
    .map(({ path }) => path);
};
