/** What a migration under kills has left behind, without asking the engine whether it is right. */

import { ident } from '@perennial/connectors/database/postgres/identifier';
import { openSession, textRows } from '@perennial/connectors/database/postgres/session';
import type { LegacyOptions } from '@perennial/legacy-erp/legacy';
import { fillErp } from '@perennial/legacy-erp/testing/fill-erp';

type Client = Awaited<ReturnType<typeof openSession>>;
export type Again = { chunks: number; rows: number };
export type Difference = { rows: number; lost: number; doubled: number };

const open = (connectionString: string): Promise<Client> =>
  openSession({ connectionString, name: 'faults', schema: 'public', timeZone: 'Asia/Shanghai' });

const ask = async (url: string, sql: string): Promise<number[]> => {
  const client = await open(url);
  try {
    const [row] = await textRows(client, sql);
    return (row ?? []).map(Number);
  } finally {
    await client.end();
  }
};

/** How much is to be copied; `rows` is an estimate, as some are joined to others. */
export type Load = { tables: number; rows: number };

/** By what is committed; 1 only once all is. Rejects while the target cannot say. */
export const partCopied = async (url: string, { tables, rows }: Load): Promise<number> => {
  const [read = 0, open = 0, cut = 0] = await ask(
    url,
    `SELECT coalesce(sum(read), 0), count(*) FILTER (WHERE state <> 'done'),
       (SELECT count(*) FROM perennial.copy_table WHERE planned_at IS NOT NULL) FROM perennial.chunk WHERE no > 0`,
  );
  return open === 0 && cut === tables ? 1 : Math.min(0.999, read / rows);
};

/** A chunk's epoch counts its claims: each but the last was read in vain, at most whole. */
export const readAgain = async (url: string): Promise<Again> => {
  const [chunks = 0, rows = 0] = await ask(
    url,
    'SELECT coalesce(sum(epoch - 1), 0), coalesce(sum((epoch - 1) * read), 0) FROM perennial.chunk WHERE no > 0',
  );
  return { chunks, rows };
};

/** How often each row is there, whatever its key says. */
const countsOf = async (client: Client, table: string): Promise<Map<string, number>> => {
  const rows = await textRows(client, `SELECT md5(t::text), count(*) FROM ${ident(table)} t GROUP BY 1`);
  return new Map(rows.map(([hash, count]) => [hash ?? '', Number(count)]));
};

const beyond = (these: ReadonlyMap<string, number>, those: ReadonlyMap<string, number>): number =>
  [...these].reduce((sum, [hash, count]) => sum + Math.max(0, count - (those.get(hash) ?? 0)), 0);

/** Beside a new ERP that was filled from the generator itself. `admin`: of a server with room for it. */
export const compareWithIdeal = async (
  admin: string,
  migrated: string,
  legacy: LegacyOptions,
): Promise<Difference> => {
  const ideal = await fillErp(admin, 'ideal', legacy);
  const [expected, actual] = [await open(ideal.url), await open(migrated)];
  const found: Difference = { rows: 0, lost: 0, doubled: 0 };
  try {
    for (const [table, rows] of Object.entries(ideal.rows)) {
      const [wanted, there] = [await countsOf(expected, table), await countsOf(actual, table)];
      found.rows += rows;
      found.lost += beyond(wanted, there);
      found.doubled += beyond(there, wanted);
    }
    return found;
  } finally {
    await Promise.all([expected.end(), actual.end()]);
  }
};

/** Rows read, written, quarantined and merged by the chunks of each table, as the ledger has them. */
export const copiedRows = async (url: string, run: string): Promise<Map<string, number[]>> => {
  const client = await open(url);
  try {
    const rows = await textRows(
      client,
      `SELECT name, sum(read), sum(written), sum(quarantined), sum(merged) FROM perennial.chunk
       WHERE run = $1 AND no > 0 GROUP BY name`,
      [run],
    );
    return new Map(rows.map(([name, ...counts]) => [name ?? '', counts.map(Number)]));
  } finally {
    await client.end();
  }
};
