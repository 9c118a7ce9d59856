/** Saves and removes the rows of the loads that a run replaces. */

import type pg from 'pg';
import { cascadedTables } from '../cutover/cascades.ts';
import { empty, forgetCopies, restoreSuspended } from '../cutover/discard-load.ts';
import { saveDiscarded } from '../cutover/save-discarded.ts';
import { switchTrigger, type UserTrigger } from '../cutover/user-triggers.ts';
import { textRows } from '../postgres/session.ts';
import { dropCreated } from '../target/drop-created.ts';
import { hasDdlLedger } from '../target/ledger.ts';
import { isChanged } from './changed.ts';
import { hasRows, rowsOf, type TableLoad } from './loads.ts';
import { undeclaredReferrers } from './referrers.ts';

export type Obstacle = { kind: 'inService' | 'changed' | 'referred' | 'notDeleted'; table: string };

const conditionsOf = (loads: readonly TableLoad[]): Map<string, string> =>
  new Map(loads.map(({ relation, table }) => [relation, rowsOf(loads, table)]));

export const obstaclesTo = async (
  client: pg.Client,
  loads: readonly TableLoad[],
  reading: { schema: string; signal: AbortSignal },
): Promise<Obstacle[]> => {
  if (loads.length === 0) return [];
  const sides = await textRows(client, 'SELECT run, side FROM perennial.alias');
  const found: Obstacle[] = [];
  for (const load of loads) {
    const side = sides.find(([run]) => run === load.run)?.[1];
    if (side === 'target') return [{ kind: 'inService', table: load.table }];
    // A rollback has already returned or listed what users wrote.
    if (side !== 'source' && (await isChanged(client, load, reading)))
      found.push({ kind: 'changed', table: load.table });
  }
  const referring = [
    ...(await cascadedTables(client, conditionsOf(loads), { anyKey: true })),
    ...(await undeclaredReferrers(client, loads, reading.schema)),
  ];
  return [...found, ...referring.map((table): Obstacle => ({ kind: 'referred', table }))];
};

/** `triggers` stay off during the deletes, as they were during the load. */
type Removal = { run: string; schema: string; signal: AbortSignal; triggers: readonly UserTrigger[] };

/** Call it in a transaction, and roll that back if it returns an obstacle. The id maps stay. */
export const removeLoads = async (
  client: pg.Client,
  loads: readonly TableLoad[],
  { run, triggers, ...reading }: Removal,
): Promise<Obstacle[]> => {
  if (loads.length === 0) return [];
  const conditions = conditionsOf(loads);
  const relations = [...conditions.keys()];
  // Also holds up new references, whose foreign keys lock the parent row.
  await client.query(`SET LOCAL lock_timeout = '30s'; LOCK ${relations.join(', ')} IN EXCLUSIVE MODE`);
  const obstacles = await obstaclesTo(client, loads, reading);
  if (obstacles.length > 0) return obstacles;
  for (const load of loads)
    await client.query(
      `INSERT INTO perennial.replaced_row SELECT $1, $2, $3, to_json(t.*) FROM ${load.relation} t WHERE ${load.rows}`,
      [load.run, run, load.table],
    );
  await client.query('SET CONSTRAINTS ALL IMMEDIATE');
  for (const trigger of triggers) await client.query(switchTrigger(trigger, 'DISABLE'));
  await empty(client, new Map([...conditions].filter(([, rows]) => rows !== 'true')), relations);
  for (const trigger of triggers) await client.query(switchTrigger(trigger, 'ENABLE'));
  for (const load of loads)
    if (await hasRows(client, load)) return [{ kind: 'notDeleted', table: load.table }];
  for (const earlier of new Set(loads.map((load) => load.run))) await forgetCopies(client, earlier);
  return [];
};

/** Restores the foreign keys that a replaced run left suspended. With `drop`, first drops what it created. Idempotent. */
export const releaseSchema = async (
  client: pg.Client,
  { run, schema, drop }: { run: string; schema: string; drop: boolean },
): Promise<void> => {
  if (!(await hasDdlLedger(client))) return;
  if (drop) {
    await saveDiscarded(client, run, new Map(), []);
    await dropCreated(client, run);
  }
  await client.query(
    `DELETE FROM perennial.ddl_constraint WHERE run = $1
     AND EXISTS (SELECT FROM pg_constraint WHERE conname = name::name AND conrelid = to_regclass(relation))`,
    [run],
  );
  await restoreSuspended(client, { run, schema, tables: [] });
  await client.query('DELETE FROM perennial.ddl_constraint WHERE run = $1', [run]);
};
