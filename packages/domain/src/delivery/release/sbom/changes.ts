/** What differs between the components of two releases. */

/** `id`: its package URL without the version, else its name. Without a version that is ''. */
export type Component = { id: string; name: string; version: string };

type Named = { name: string; version: string };
export type ComponentChanges = {
  added: Named[];
  removed: Named[];
  updated: { name: string; from: string; to: string }[];
};

type Known = Map<string, Named>;

/** One that is there in several versions has them all. */
const byId = (components: readonly Component[]): Known =>
  new Map(
    [...Map.groupBy(components, ({ id }) => id)].map(([id, same]) => [
      id,
      {
        name: same[0]?.name ?? id,
        version: [...new Set(same.map(({ version }) => version))].toSorted().join(', '),
      },
    ]),
  );

const without = (all: Known, others: Known): Named[] =>
  [...all].flatMap(([id, one]) => (others.has(id) ? [] : one)).toSorted(byName);

const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1);

export const componentChanges = (
  before: readonly Component[],
  after: readonly Component[],
): ComponentChanges => {
  const [old, now] = [byId(before), byId(after)];
  return {
    added: without(now, old),
    removed: without(old, now),
    updated: [...now]
      .flatMap(([id, { name, version: to }]) => {
        const from = old.get(id)?.version;
        return from === undefined || from === to ? [] : [{ name, from, to }];
      })
      .toSorted(byName),
  };
};
