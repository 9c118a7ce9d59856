/** Releases that wait for each other: none of them could ever be installed. */
import { type Release, releaseId } from './rules.ts';
import { isWithin } from './versions.ts';

type Node = Pick<Release, 'product' | 'version' | 'dependsOn'>;

/** What would do for each dependency. One that nobody has entered lies outside what can be judged. */
const choicesOf = (release: Node, all: readonly Node[]): Node[][] =>
  release.dependsOn
    .map(({ product, range }) => all.filter((one) => one.product === product && isWithin(one.version, range)))
    .filter((choices) => choices.length > 0);

/**
 * The way round by which `release` waits for itself, `a@1.0.0`, `b@2.0.0`, `a@1.0.0`; undefined where some order of
 * installing them works.
 */
export const dependencyCycle = (release: Node, others: readonly Node[]): string[] | undefined => {
  const all = [release, ...others.filter((one) => releaseId(one) !== releaseId(release))];
  const ready = new Set<Node>();
  for (let found = -1; found < ready.size;) {
    found = ready.size;
    for (const one of all)
      if (choicesOf(one, all).every((choices) => choices.some((choice) => ready.has(choice)))) ready.add(one);
  }
  if (ready.has(release)) return undefined;
  const way: Node[] = [];
  let next: Node | undefined = release;
  while (next && !way.includes(next)) {
    way.push(next);
    next = choicesOf(next, all).find((choices) => !choices.some((choice) => ready.has(choice)))?.[0];
  }
  const round = next ? [...way.slice(way.indexOf(next)), next] : way;
  return round.map(releaseId);
};
