import type pg from 'pg';
import { BucketSums } from '../checksum/bucket-sums.ts';
import { copyOut } from '../postgres/copy-text/copy-out.ts';
import { decodeCopy } from '../postgres/copy-text/decode.ts';
import { literal } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';

export type TableTotals = {
  name: string;
  chunks: number;
  done: number;
  read: bigint;
  written: bigint;
  quarantined: bigint;
  merged: bigint;
  /** Whether all of the table's chunks have been created. */
  planned: boolean;
};

/** Exact committed progress per table, optionally only for `names`. */
export const totalsOf = async (
  client: pg.Client,
  run: string,
  names?: readonly string[],
): Promise<TableTotals[]> => {
  const rows = await textRows(
    client,
    `SELECT t.name, count(c.no), count(c.no) FILTER (WHERE c.state = 'done'), coalesce(sum(c.read), 0), coalesce(sum(c.written), 0),
            coalesce(sum(c.quarantined), 0), coalesce(sum(c.merged), 0), t.planned_at IS NOT NULL
     FROM perennial.copy_table t LEFT JOIN perennial.chunk c ON c.run = t.run AND c.name = t.name
     WHERE t.run = $1 AND ($2::text[] IS NULL OR t.name = ANY ($2)) GROUP BY t.run, t.name, t.planned_at ORDER BY t.name`,
    [run, names ?? null],
  );
  return rows.map(([name, chunks, done, read, written, quarantined, merged, planned]) => ({
    name: name ?? '',
    chunks: Number(chunks),
    done: Number(done),
    read: BigInt(read ?? 0),
    written: BigInt(written ?? 0),
    quarantined: BigInt(quarantined ?? 0),
    merged: BigInt(merged ?? 0),
    planned: planned === 't',
  }));
};

/**
 * For each table of the plan, the sums of what its chunks wrote to each of its target tables; zero for one that got no row.
 * Leaves out tables with an unfinished chunk.
 */
export const sumsOfTables = async (
  client: pg.Client,
  run: string,
  targets: ReadonlyMap<string, readonly string[]>,
): Promise<Map<string, Map<string, BucketSums>>> => {
  const finished = await textRows(
    client,
    `SELECT name, buckets FROM perennial.copy_table t WHERE run = $1 AND name = ANY ($2) AND planned_at IS NOT NULL
     AND NOT EXISTS (SELECT FROM perennial.chunk c WHERE c.run = t.run AND c.name = t.name AND c.state <> 'done')`,
    [run, [...targets.keys()]],
  );
  const all = new Map<string, Map<string, BucketSums>>();
  for (const [name, buckets] of finished)
    all.set(name ?? '', new Map(targets.get(name ?? '')?.map((to) => [to, new BucketSums(Number(buckets))])));
  // Streamed, since a chunk's sums take up to 44 kB and a table may have thousands of chunks.
  const query = `SELECT c.name, s.key, s.value FROM perennial.chunk c, jsonb_each_text(c.sums) s
    WHERE c.run = ${literal(run)} AND c.name = ANY (ARRAY[${[...all.keys()].map(literal).join(', ')}]::text[])`;
  for await (const batch of decodeCopy(copyOut(client, query, new AbortController().signal), 'utf-8'))
    batch.each(([name, to, text]) =>
      all
        .get(`${name}`)
        ?.get(`${to}`)
        ?.addAll(BucketSums.fromBase64(`${text ?? ''}`)),
    );
  return all;
};

export const sumsOf = async (
  client: pg.Client,
  run: string,
  name: string,
  tables: readonly string[],
): Promise<Map<string, BucketSums> | undefined> =>
  (await sumsOfTables(client, run, new Map([[name, tables]]))).get(name);
