/** A plan may have thousands of tables, of which a round of changes touches a few. Only those are opened. */

import type pg from 'pg';
import { createLedger } from '../ledger/tables.ts';
import { textRows } from '../postgres/session.ts';
import { type DeltaTable, type OpenDelta, type OpenTable, openDelta } from './open-delta.ts';
import type { Change } from './ports.ts';
import { isWaiting } from './quarantine.ts';

/** Opens the tables that these changes concern, and those with rows that wait for other rows. */
export type DeltaFor = (changes: readonly Change[]) => Promise<OpenDelta>;

/** `from`: the source tables whose changes concern it. `open` returns undefined if changes cannot be applied to it. */
export type LazyTable = {
  name: string;
  from: readonly string[];
  open: () => Promise<DeltaTable | undefined>;
};

const tablesOf = async (target: pg.Client, run: string, sql: string): Promise<Set<string>> => {
  await createLedger(target);
  return new Set((await textRows(target, sql, [run])).map(([name]) => name ?? ''));
};

/** Tables with rows that cannot be deleted or written until another row has been. */
export const waitingTables = (target: pg.Client, run: string): Promise<Set<string>> =>
  tablesOf(
    target,
    run,
    `SELECT name FROM perennial.delta_pending WHERE run = $1 UNION SELECT name FROM perennial.quarantine WHERE run = $1 AND ${isWaiting}`,
  );

/** Tables to which changes were applied, or which have had rows in quarantine. */
export const activeTables = (target: pg.Client, run: string): Promise<Set<string>> =>
  tablesOf(
    target,
    run,
    'SELECT name FROM perennial.chunk WHERE run = $1 AND no = 0 UNION SELECT name FROM perennial.quarantine WHERE run = $1',
  );

export const lazyDelta = (
  target: pg.Client,
  { tables, ...job }: { run: string; schema: string; owner: string; tables: readonly LazyTable[] },
): DeltaFor => {
  const opened = new Map<string, readonly OpenTable[]>();
  return async (changes) => {
    const changed = new Set(changes.map(({ table }) => table));
    const waiting = await waitingTables(target, job.run);
    const needed = tables.filter(
      ({ name, from }) => waiting.has(name) || from.some((one) => changed.has(one)),
    );
    for (const { name, open } of needed) {
      if (opened.has(name)) continue;
      const table = await open();
      opened.set(name, table ? (await openDelta(target, { ...job, tables: [table] })).tables : []);
    }
    return { target, schema: job.schema, tables: needed.flatMap(({ name }) => opened.get(name) ?? []) };
  };
};
