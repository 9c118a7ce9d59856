/** Decides from the recorded times which files `npm test` leaves out. */
import type { SlowFiles } from './lists.ts';
import { longestFirst } from './shard.ts';
import { featureOf, isSlowByName, usesServers } from './test-kind.ts';
import type { Times } from './times.ts';

/** The part of the whole suite's time that `npm test` gets. A limit in seconds would depend on the machine. */
const quickShare = 0.08;

/** `npm test` takes each feature's quickest file on real servers, and then the shortest files that fit. Longest first. */
export const slowFilesOf = (times: Times): SlowFiles => {
  const files = Object.entries(times)
    // Set-up time would blame a worker's first file for the imports of all.
    .map(([path, { testMs }]) => ({ path, seconds: testMs / 1_000 }))
    .sort(longestFirst);
  const candidates = files.filter(({ path }) => !isSlowByName(path));
  const quickestByFeature = new Map(
    candidates
      .filter(({ path }) => usesServers(path) && featureOf(path))
      .map((file) => [featureOf(file.path), file]),
  );
  const sum = (some: Iterable<{ seconds: number }>): number =>
    [...some].reduce((total, { seconds }) => total + seconds, 0);

  const quick = new Set(quickestByFeature.values());
  let secondsLeft = quickShare * sum(files) - sum(quick);
  for (const file of candidates.toReversed()) {
    if (quick.has(file)) continue;
    if (file.seconds > secondsLeft) break;
    quick.add(file);
    secondsLeft -= file.seconds;
  }
  return new Map(
    files.filter((file) => !quick.has(file)).map(({ path, seconds }) => [path, Math.ceil(seconds)]),
  );
};
