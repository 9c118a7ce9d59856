/** Supplies mappers, which are synchronous, with new ids: each batch is mapped once beforehand to find its keys. */
import { randomUUID } from 'node:crypto';
import { allocateIds, type IdMapName, readIdMap } from '@perennial/connectors/database/mapping/id-map';
import type { SourcePort } from '@perennial/connectors/database/ports';
import { type IdResolver, idMapsOf, newIdOf } from '@perennial/domain/delivery/migration/expression/ids';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import type { RowMapper, SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type { OpenRun, Session } from '../run-context.ts';

export const preparing = (source: SourcePort): SourcePort => ({
  ...source,
  read: async function* (spec, range, signal) {
    // It may read the source itself, which a session cannot do in the middle of a result.
    await spec.prepare?.([]);
    for await (const batch of source.read(spec, range, signal)) {
      if (spec.prepare) {
        const rows: SourceRow[] = [];
        batch.each((row) => rows.push(row));
        await spec.prepare(rows);
      }
      yield batch;
    }
  },
});

/** `placeholder` makes ids that are not stored: for the profile, which precedes the approval, and for a proof. */
type IdMap = IdMapName & { ids: Map<string, string>; missing: Set<string>; placeholder?: () => string };

/** Allocation commits in a session of its own, because the others may be in a transaction or a COPY. */
type Cache = { maps: Map<string, IdMap>; placeholders: number; session?: Promise<Session> };

const caches = new WeakMap<Session, Cache>();

const openMap = async (run: OpenRun, plan: TablePlan, cache: Cache): Promise<IdMap> => {
  const name = { run: run.run, name: plan.name, table: plan.to };
  const stored = await readIdMap(run.target, name);
  const map = { ...name, ids: stored ?? new Map<string, string>(), missing: new Set<string>() };
  if (stored && !run.proving) return map;
  const { tables } = await run.targetInfo();
  const column = tables
    .find((one) => one.name === plan.to)
    ?.columns.find((one) => one.name === newIdOf(plan)?.column);
  // Negative beside stored ids, so that a placeholder matches no loaded row.
  const sign = stored ? '-' : '';
  return {
    ...map,
    placeholder: () => (column?.kind === 'uuid' ? randomUUID() : `${sign}${++cache.placeholders}`),
  };
};

export type NewIds = { resolve: IdResolver; prepareFor: (mapper: RowMapper) => RowMapper['prepare'] };

/** Undefined if the table uses no new ids. */
export const openNewIds = async (run: OpenRun, table: TablePlan): Promise<NewIds | undefined> => {
  const names = idMapsOf(table);
  if (names.length === 0) return undefined;
  const cache: Cache = caches.get(run.target) ?? { maps: new Map(), placeholders: 0 };
  caches.set(run.target, cache);
  const { maps } = cache;
  for (const plan of run.plan.tables)
    if (names.includes(plan.name) && !maps.has(plan.name))
      maps.set(plan.name, await openMap(run, plan, cache));

  return {
    resolve: (name, parts) => {
      const map = maps.get(name);
      const key = JSON.stringify(parts);
      if (map && !map.ids.has(key)) {
        if (map.placeholder) map.ids.set(key, map.placeholder());
        else map.missing.add(key);
      }
      return map?.ids.get(key);
    },
    prepareFor: (mapper) => async (rows) => {
      // Repeats because a key may itself contain a new id.
      for (;;) {
        for (const { missing } of maps.values()) missing.clear();
        for (const row of rows) mapper.map(row);
        const incomplete = [...maps.values()].filter(({ missing }) => missing.size > 0);
        if (incomplete.length === 0) return;
        cache.session ??= run.connect();
        for (const map of incomplete)
          for (const [key, id] of await allocateIds(await cache.session, map, [...map.missing]))
            map.ids.set(key, id);
      }
    },
  };
};
