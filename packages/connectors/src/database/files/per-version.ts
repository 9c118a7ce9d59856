import { stat } from 'node:fs/promises';

const maxEntries = 1_000;

/** Returns a cache of results that hold until their file changes. Each step of a run opens its source anew. */
export const perFileVersion = <T>(): ((
  path: string,
  settings: unknown,
  compute: () => Promise<T>,
) => Promise<T>) => {
  const cache = new Map<string, T>();
  return async (path, settings, compute) => {
    const { ino, size, ctimeMs } = await stat(path);
    const key = JSON.stringify([path, ino, size, ctimeMs, settings]);
    const result = cache.get(key) ?? (await compute());
    if (cache.size >= maxEntries) cache.clear();
    cache.set(key, result);
    return result;
  };
};
