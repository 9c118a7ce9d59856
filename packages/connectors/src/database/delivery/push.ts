/** Until the switch: writes to the target what has changed in the mirror. */
import type pg from 'pg';
import { inTransaction } from '../ledger/transaction.ts';
import { ownRows } from '../mapping/ownership.ts';
import { literal, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { inBatches } from './batches.ts';
import type { CutoverPort, Push } from './cutover-port.ts';
import { pagesOf, takeOverMirror } from './live.ts';
import { type LivePart, mirrorState, updateMirror } from './mirror-state.ts';
import type { MirrorTable, Problem } from './port.ts';
import { deliveredColumns, deliveredField, keyIn } from './staged-rows.ts';

const pendingKeys = ({ name, key }: MirrorTable): string =>
  `(SELECT DISTINCT ${keyIn('k', key)} FROM live.pending p, jsonb_populate_record(NULL::${qualified('public', name)}, p.row_key) k
    WHERE p.table_name = ${literal(name)})`;

async function* removedKeys(client: pg.Client, tables: readonly MirrorTable[]): Push['removed'] {
  for (const table of tables) {
    const fields = table.key.map((name) => deliveredField(table, name));
    for await (const keys of pagesOf(client, `SELECT ${fields} FROM ${pendingKeys(table)} t`))
      yield { table: table.name, keys };
  }
}

async function* addedRows(client: pg.Client, tables: readonly MirrorTable[], parts: readonly LivePart[]) {
  for (const table of tables)
    for (const { entry, mapped, shared } of parts.filter((part) => part.table === table.name)) {
      const fields = deliveredColumns({ table, mapped }).map((name) => deliveredField(table, name));
      // OFFSET keeps this one index lookup for each key.
      const sql = `SELECT ${fields} FROM ${pendingKeys(table)} k, LATERAL
        (SELECT * FROM ${qualified('public', table.name)} t WHERE (${keyIn('t', table.key)}) = (${keyIn('k', table.key)}) OFFSET 0) t
        WHERE ${ownRows(shared)}`;
      for await (const rows of inBatches(pagesOf(client, sql))) yield { table: table.name, entry, rows };
    }
}

/** The target commits first, so it is one push ahead after an interruption, whose changes are then still pending. */
export const isInStep = async (client: pg.Client, targetPushes: number): Promise<boolean> => {
  const { pushes = 0 } = await mirrorState(client);
  if (targetPushes !== pushes + 1) return targetPushes === pushes;
  return (await textRows(client, 'SELECT FROM live.pending LIMIT 1')).length > 0;
};

/**
 * Can be repeated after any interruption. With `onlyRemoving`, the changes stay pending: an interrupted first delivery must
 * get rid of its outdated rows, but not yet of any that it has still to insert.
 */
export const pushChanges = async (
  client: pg.Client,
  port: CutoverPort,
  { onlyRemoving = false } = {},
): Promise<{ problems: Problem[]; hasChanged: boolean }> => {
  await takeOverMirror(client);
  return inTransaction(client, async () => {
    await client.query('SET TRANSACTION ISOLATION LEVEL REPEATABLE READ');
    const names = (await textRows(client, 'SELECT DISTINCT table_name FROM live.pending')).flat();
    if (names.length === 0) return { problems: [], hasChanged: false };
    const { tables: all, parts = [], pushes = 0 } = await mirrorState(client);
    const tables = all.filter(({ name }) => names.includes(name));
    const problems = await port.push({
      number: onlyRemoving ? pushes : pushes + 1,
      removed: removedKeys(client, tables),
      added: onlyRemoving ? [] : addedRows(client, tables, parts),
    });
    if (problems.length === 0 && !onlyRemoving) {
      await client.query('DELETE FROM live.pending');
      await updateMirror(client, { pushes: pushes + 1 });
    }
    return { problems, hasChanged: true };
  });
};
