import type { SourcePort } from '@perennial/connectors/database/ports';
import { CollatedMap, foldOf } from '@perennial/domain/delivery/migration/expression/collation';
import {
  addLookupEntry,
  type Lookup,
  lookupKey,
} from '@perennial/domain/delivery/migration/expression/lookup';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { msg } from '@perennial/messages/message';
import { permanentFailure } from '../../platform/flow/failure.ts';

/** Small tables of codes, read whole; a larger one belongs into the target, as a table of the plan. */
export const maxLookupRows = 200_000;

const never = new AbortController().signal;

/** An empty map that matches keys as the source does, and the columns of its key. */
export const emptyLookup = async (
  source: SourcePort,
  { tables }: SchemaInfo,
  { table, by, value }: Omit<Lookup, 'id'>,
  exactKeys = false,
): Promise<{ map: CollatedMap; key: readonly string[] }> => {
  const info = tables.find((one) => one.name === table);
  const key = by ?? info?.primaryKey ?? [];
  if (key.length === 0) throw permanentFailure(msg('run.lookupKey', { table, value }), 'migration.plan');
  const folds = await Promise.all(
    (exactKeys ? [] : key).map(async (name) =>
      foldOf(
        info?.columns.find((one) => one.name === name),
        info?.query ? undefined : await source.collationOf?.(table, name),
      ),
    ),
  );
  return { map: new CollatedMap(folds), key };
};

/** The maps that expressions look values up in, by their ids. */
export const loadLookups = async (
  source: SourcePort,
  info: SchemaInfo,
  lookups: readonly Lookup[],
  exactKeys = false,
): Promise<Map<string, Map<string, string | null>>> => {
  const maps = new Map<string, Map<string, string | null>>();
  for (const lookup of lookups) {
    const { id, table, value } = lookup;
    const { map, key } = await emptyLookup(source, info, lookup, exactKeys);
    const spec = { table, columns: [...key, value], key: [] };
    for await (const batch of source.read(spec, {}, never)) {
      batch.each((row) => {
        const parts = row.slice(0, key.length);
        const found = row[key.length] ?? null;
        // Skip undecodable entries. A row that looks one up is quarantined with the reason.
        if (parts.every((part) => typeof part === 'string') && (found === null || typeof found === 'string'))
          addLookupEntry(map, lookupKey(parts), found);
      });
      if (map.size > maxLookupRows)
        throw permanentFailure(msg('run.lookupTooLarge', { table, max: maxLookupRows }), 'migration.plan');
    }
    maps.set(id, map);
  }
  return maps;
};
