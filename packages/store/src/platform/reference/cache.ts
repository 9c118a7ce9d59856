/**
 * Caches reference data: registers, settings, contracts, grants, keys, channels, ticket rules and erasures. Nothing expires by
 * time. Each request or delivery reads its tenant's version once, so a change takes effect on the next one, in every process.
 */
import { LRUCache } from 'lru-cache';
import type { Collections } from '../../core/collections.ts';
import { currentVersions } from './unit.ts';
import { readVersion } from './version.ts';

/** In characters of JSON, for all tenants together. */
export const maxCacheSize = 4_000_000;

const freeze = (value: unknown): void => {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  for (const member of Object.values(Object.freeze(value))) freeze(member);
};

type Entry = { version: string; value: unknown };

const caches = new WeakMap<Collections, LRUCache<string, Entry>>();

const newCache = (): LRUCache<string, Entry> =>
  new LRUCache({
    maxSize: maxCacheSize,
    sizeCalculation: (entry, key) => key.length + JSON.stringify(entry).length,
  });

/**
 * Inside `withReferenceData`, returns the cached result of `read`, frozen. `key` names all that it depends on besides the
 * tenant's reference data. It must be plain data, and must not depend on the time.
 */
export const cached = async <T>(
  rows: Collections,
  tenant: string,
  key: string,
  read: () => Promise<T>,
): Promise<T> => {
  const versions = currentVersions();
  if (!versions) return read();
  const reading = versions.get(tenant) ?? readVersion(rows.referenceVersions, tenant);
  versions.set(tenant, reading);
  const version = await reading;
  const cache = caches.get(rows) ?? newCache();
  caches.set(rows, cache);
  const known = cache.get(`${tenant}/${key}`);
  if (known?.version === version) return known.value as T;
  const value = await read();
  freeze(value);
  cache.set(`${tenant}/${key}`, { version, value });
  return value;
};
