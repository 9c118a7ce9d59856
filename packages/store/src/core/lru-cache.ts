/** An LRU cache for immutable rows, such as versions of contracts and calendars. */
import { LRUCache } from 'lru-cache';

type Entries<T> = (readonly [id: string, value: T])[];

/** Returns the rows that exist. `read` gets only the ids that are not cached. At most `most` rows are cached. */
export const cachedById = <T>(most: number, read: (ids: string[]) => Promise<Entries<T>>) => {
  const known = new LRUCache<string, { value: T }>({ max: most });
  return async (ids: string[]): Promise<Map<string, T>> => {
    const found = new Map<string, T>();
    for (const id of ids) {
      const entry = known.get(id);
      if (entry) found.set(id, entry.value);
    }
    const missing = [...new Set(ids)].filter((id) => !found.has(id));
    for (const [id, value] of missing.length > 0 ? await read(missing) : []) {
      known.set(id, { value });
      found.set(id, value);
    }
    return found;
  };
};

export type Version = { id: string; version: number };

const versionKey = ({ id, version }: Version): string => `${id}@${version}`;

/**
 * A cache for rows that change, for callers who know their current versions. `read` gets the ids of the others. A row
 * that has changed again meanwhile is returned in its newer version.
 */
export const cachedByVersion = <T>(
  most: number,
  read: (ids: string[]) => Promise<(Version & { value: T })[]>,
) => {
  const cached = cachedById<T>(most, async (keys) => {
    const rows = await read(keys.map((key) => key.slice(0, key.lastIndexOf('@'))));
    return rows.map((row) => [versionKey(row), row.value]);
  });
  return async (versions: readonly Version[]): Promise<T[]> => [
    ...(await cached(versions.map(versionKey))).values(),
  ];
};
