/** Plans and schemas have up to 2,000 tables, and a search of the list for each of them would add seconds to the downtime. */

/** A short list is searched each time, which is quicker than indexing it. */
const minIndexed = 100;

/** Returns a function that finds a list's items by key. An indexed list must not change afterwards. */
export const indexedBy = <T>(
  keysOf: (item: T) => readonly string[],
): ((list: readonly T[], key: string) => T[]) => {
  const indexes = new WeakMap<readonly T[], Map<string, T[]>>();
  const build = (list: readonly T[]): Map<string, T[]> => {
    const index = new Map<string, T[]>();
    for (const item of list)
      for (const key of new Set(keysOf(item))) index.set(key, [...(index.get(key) ?? []), item]);
    indexes.set(list, index);
    return index;
  };
  return (list, key) =>
    list.length < minIndexed
      ? list.filter((item) => keysOf(item).includes(key))
      : [...((indexes.get(list) ?? build(list)).get(key) ?? [])];
};
