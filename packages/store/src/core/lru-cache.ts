/** An LRU cache for immutable rows, such as versions of contracts and calendars. */
type Entries<T> = (readonly [id: string, value: T])[];

/** Returns the rows that exist. `read` gets only the ids that are not cached. At most `most` rows are cached. */
export const cachedById = <T>(most: number, read: (ids: string[]) => Promise<Entries<T>>) => {
  const known = new Map<string, T>();
  const touch = (id: string, value: T): T => {
    known.delete(id);
    known.set(id, value);
    return value;
  };
  return async (ids: string[]): Promise<Map<string, T>> => {
    const wanted = [...new Set(ids)];
    const held = new Map<string, T>();
    for (const id of wanted) {
      const value = known.get(id);
      if (value !== undefined) held.set(id, touch(id, value));
    }
    const missing = wanted.filter((id) => !held.has(id));
    if (missing.length > 0) for (const [id, value] of await read(missing)) held.set(id, touch(id, value));
    for (const id of known.keys()) {
      if (known.size <= most) break;
      known.delete(id);
    }
    return held;
  };
};

export type Version = { id: string; version: number };

const keyOf = ({ id, version }: Version): string => `${id}@${version}`;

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
    return rows.map((row) => [keyOf(row), row.value]);
  });
  return async (versions: readonly Version[]): Promise<T[]> => [
    ...(await cached(versions.map(keyOf))).values(),
  ];
};
