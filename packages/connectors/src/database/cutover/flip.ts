import type pg from 'pg';
import { literal } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { fenced, undoAttempt } from './fence.ts';
import { holdFreeze } from './freeze.ts';

export type Side = 'source' | 'target';

/** Switches the alias to the target. Idempotent. @throws CutoverUndone */
export const flip = (client: pg.Client, run: string, fence: number, alias: string): Promise<void> =>
  fenced(client, run, fence, async () => {
    await client.query(
      `INSERT INTO perennial.alias (name, side, run, fence) VALUES ($1, 'target', $2, $3)
       ON CONFLICT (name) DO UPDATE SET side = 'target', run = $2, fence = $3, at = clock_timestamp()
       WHERE perennial.alias.side <> 'target' OR perennial.alias.run <> $2 OR perennial.alias.fence <> $3`,
      [alias, run, fence],
    );
  });

const unflipSql = (run: string, fence: number, alias: string): string =>
  `INSERT INTO perennial.alias (name, side, run, fence) VALUES (${literal(alias)}, 'source', ${literal(run)}, ${fence})
   ON CONFLICT (name) DO UPDATE SET side = 'source', run = excluded.run, fence = excluded.fence, at = clock_timestamp()
   WHERE perennial.alias.side <> 'source'`;

/** Switches the alias back to the source and fences any in-flight switchover of this attempt. */
export const unflip = async (client: pg.Client, run: string, fence: number, alias: string): Promise<void> => {
  await undoAttempt(client, run, fence);
  await client.query(unflipSql(run, fence, alias));
};

/** `unflip` for a rollback: also keeps the target frozen. Returns false and does neither if its freeze has expired. */
export const unflipFrozen = async (
  client: pg.Client,
  run: string,
  fence: number,
  alias: string,
): Promise<boolean> => {
  await undoAttempt(client, run, fence);
  return holdFreeze(client, unflipSql(run, fence, alias));
};

/** Returns the side that an alias points to; the source by default. */
export const sideOf = async (client: pg.Client, alias: string): Promise<Side> => {
  const [row] = await textRows(client, 'SELECT side FROM perennial.alias WHERE name = $1', [alias]);
  return row?.[0] === 'target' ? 'target' : 'source';
};

/** Whether users are on the target because of this run. Creates nothing, so it works before the first load. */
export const hasSwitched = async (client: pg.Client, run: string): Promise<boolean> => {
  const [exists] = await textRows(client, "SELECT to_regclass('perennial.alias')");
  if (!exists?.[0]) return false;
  return (
    (await textRows(client, "SELECT 1 FROM perennial.alias WHERE run = $1 AND side = 'target'", [run]))
      .length > 0
  );
};
