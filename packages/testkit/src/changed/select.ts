/** Chooses the test files for a change: the closest first, as many as the time allows. */
import { dirname, matchesGlob } from 'node:path';
import { layerTests, topicsOf } from './topics.ts';

/** `imports`: the files of this repository that it imports directly. */
export type TestFile = { path: string; imports: string[]; ms: number };

export type Selection = {
  chosen: TestFile[];
  /** Related to the change, but beyond the time. */
  leftOut: TestFile[];
  /** Changed files to which no chosen test is related. */
  untested: string[];
};

const isJourney = (path: string): boolean => path.startsWith('test/');
const isPage = (path: string): boolean => path.startsWith('services/console/src/web/');

/** 0 is the closest. Undefined for a test that is unrelated. */
const distance = (changed: string, test: TestFile, features: readonly string[]): number | undefined => {
  if (changed === test.path) return 0;
  if (changed.endsWith('.test.ts')) return undefined;
  if (test.imports.includes(changed) || (!isJourney(changed) && dirname(test.path) === dirname(changed)))
    return 1;
  // A journey is put together from modules that are named after their features.
  const named = [test.path, ...(isJourney(test.path) ? test.imports.filter(isJourney) : [])];
  const topics = changed.endsWith('.md') ? [] : topicsOf(changed, features);
  const sharesTopic = named.some((path) => topicsOf(path, features).some((one) => topics.includes(one)));
  // Only a browser shows whether a page works.
  if (sharesTopic && isPage(changed) && test.path.includes('/journeys/console-')) return 1;
  const coversLayer = Object.entries(layerTests).some(
    ([files, tests]) => matchesGlob(changed, files) && tests.some((one) => matchesGlob(test.path, one)),
  );
  if (coversLayer) return 2;
  if (sharesTopic && (!isPage(changed) || isPage(test.path) || isJourney(test.path))) return 3;
  return test.path.startsWith(`${dirname(changed)}/`) && changed.includes('/src/') ? 4 : undefined;
};

/** A changed test always runs. */
export const selectTests = (
  changed: readonly string[],
  tests: readonly TestFile[],
  { features, budgetMs }: { features: readonly string[]; budgetMs: number },
): Selection => {
  const related = tests
    .map((test) => {
      const distances = changed.map((file) => distance(file, test, features));
      const covered = changed.filter((_, i) => distances[i] !== undefined);
      return { test, covered, closest: Math.min(...distances.filter((one) => one !== undefined)) };
    })
    .filter(({ covered }) => covered.length > 0)
    .sort((a, b) => a.closest - b.closest || a.test.ms - b.test.ms);
  const chosen: TestFile[] = [];
  const leftOut: TestFile[] = [];
  const untested = new Set(changed);
  let leftMs = budgetMs;
  for (const { test, covered, closest } of related) {
    if (closest > 0 && test.ms > leftMs) {
      leftOut.push(test);
      continue;
    }
    chosen.push(test);
    leftMs -= test.ms;
    for (const file of covered) untested.delete(file);
  }
  return { chosen, leftOut, untested: [...untested] };
};
