/** Loads the maps of `targetLookup`. They never contain rows that the run has written. */

import { createMappingLedger } from '@perennial/connectors/database/mapping/ledger';
import { loadedRows } from '@perennial/connectors/database/mapping/ownership';
import { registeredTables } from '@perennial/connectors/database/mapping/shared-tables';
import { identList, qualified } from '@perennial/connectors/database/postgres/identifier';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { rowsOf } from '@perennial/connectors/database/reload/loads';
import {
  addLookupEntry,
  lookupKey,
  type TargetLookup,
  targetLookupsOf,
} from '@perennial/domain/delivery/migration/expression/lookup';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { msg } from '@perennial/messages/message';
import { permanentFailure } from '../../../platform/flow/failure.ts';
import { maxLookupRows } from '../load-lookups.ts';
import { replacedLoads } from '../reload/earlier-loads.ts';
import type { OpenTarget } from '../run-context.ts';

type Entries = (string | null)[][];

const readEntries = async (run: OpenTarget, { table, by, value }: TargetLookup): Promise<Entries> => {
  // A rehearsal also reads the live table, to which it writes nothing.
  const shared =
    run.schema === run.liveSchema ? (await registeredTables(run.target, run.run)).get(table) : undefined;
  const replaced = rowsOf(await replacedLoads(run), table);
  const rows = await textRows(
    run.target,
    `SELECT ${identList([value, ...by])} FROM ${qualified(run.liveSchema, table)} t
     WHERE ${shared ? `NOT ${loadedRows(shared)}` : 'true'} AND NOT (${replaced}) LIMIT ${maxLookupRows + 1}`,
  );
  if (rows.length > maxLookupRows)
    throw permanentFailure(msg('run.lookupTooLarge', { table, max: maxLookupRows }), 'migration.plan');
  return rows;
};

const readSnapshot = async ({ target, run }: OpenTarget, { id }: TargetLookup): Promise<Entries> => {
  const [row] = await textRows(
    target,
    'SELECT entries FROM perennial.lookup_snapshot WHERE run = $1 AND id = $2',
    [run, id],
  );
  return JSON.parse(row?.[0] ?? '[]');
};

/** Inside the freeze: users may edit these tables afterwards, which must not change what a proof expects. */
export const snapshotTargetLookups = async (run: OpenTarget): Promise<void> => {
  const lookups = new Map(run.plan.tables.flatMap(targetLookupsOf).map((lookup) => [lookup.id, lookup]));
  if (lookups.size > 0) await createMappingLedger(run.target);
  for (const [id, lookup] of lookups)
    await run.target.query(
      'INSERT INTO perennial.lookup_snapshot VALUES ($1, $2, $3) ON CONFLICT (run, id) DO UPDATE SET entries = excluded.entries',
      [run.run, id, JSON.stringify(await readEntries(run, lookup))],
    );
};

export const loadTargetLookups = async (
  run: OpenTarget,
  table: TablePlan,
): Promise<Map<string, Map<string, string | null>>> => {
  const read = run.proving?.inService && !run.plan.loadOnly ? readSnapshot : readEntries;
  const maps = new Map<string, Map<string, string | null>>();
  for (const lookup of targetLookupsOf(table)) {
    if (maps.has(lookup.id)) continue;
    const map = new Map<string, string | null>();
    for (const [value = null, ...key] of await read(run, lookup))
      if (key.every((part) => part !== null)) addLookupEntry(map, lookupKey(key), value);
    maps.set(lookup.id, map);
  }
  return maps;
};
