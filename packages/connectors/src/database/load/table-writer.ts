import { createHash } from 'node:crypto';
import type pg from 'pg';
import { claiming, claimWritten } from '../mapping/ownership.ts';
import type { WriteSpec } from '../ports.ts';
import { identList, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { type CopyIn, copyIn } from './copy-in.ts';

/** Where a table's lines go within the chunk's transaction. */
export type TableWriter = {
  /** The table as SQL names it. */
  target: string;
  /** The table's own columns, key first; a staging table has the line's number before them. */
  columns: readonly string[];
  readonly numbered: boolean;
  copy: () => Promise<CopyIn>;
  /**
   * Moves staged lines into the table. Returns the numbers of lines skipped because their key duplicates an
   * existing row or an earlier line.
   */
  settle: (copied: number) => Promise<Set<number>>;
  /** Switches to a staging table, which can identify duplicate keys. Returns false if already staging. */
  stage?: () => boolean;
};

/** One writer's staging table, as SQL. Named by a hash, because long names would be cut to the same 63 bytes. */
export const stageOf = ({ table, columns, shared }: WriteSpec): string =>
  `pg_temp.perennial_stage_${createHash('sha256')
    .update(JSON.stringify([table, columns, shared?.name]))
    .digest('hex')
    .slice(0, 20)}`;

/** The columns that an INSERT names. */
export const writable = ({ columns, computed = [] }: WriteSpec): string[] =>
  columns.filter((column) => !computed.includes(column));

/** Copies the staged rows into the table. As with COPY, an identity column keeps the given number. */
export const insertStaged = (schema: string, spec: WriteSpec): string => {
  const columns = identList(writable(spec));
  return `INSERT INTO ${qualified(schema, spec.table)} (${columns}) OVERRIDING SYSTEM VALUE SELECT ${columns} FROM ${stageOf(spec)}`;
};

/** Staging tables last as long as the session, and are emptied by each commit. */
export const prepareStage = async (client: pg.Client, schema: string, spec: WriteSpec): Promise<void> => {
  if (spec.mode === 'copy' && !spec.computed && !spec.shared) return;
  // As a query, not LIKE: the stage takes the types and none of the constraints.
  await client.query(
    `CREATE TEMP TABLE IF NOT EXISTS ${stageOf(spec)} ON COMMIT DELETE ROWS AS
     SELECT 0::bigint AS perennial_n, ${identList(spec.columns)} FROM ${qualified(schema, spec.table)} WITH NO DATA`,
  );
};

/**
 * An upsert runs as a plain COPY until the first key collision. Tables that had one are added to `met` and
 * use a staging table from then on; the set can be shared between chunks.
 * The primary key stays in place because it detects those collisions. Building it after the load would gain only about 8 %.
 */
export const tableWriter = (
  client: pg.Client,
  schema: string,
  spec: WriteSpec,
  met = new Set<string>(),
): TableWriter => {
  const target = qualified(schema, spec.table);
  const columns = identList(spec.columns);
  const straight = (): CopyIn => copyIn(client, `${target} (${columns})`);
  if (spec.mode === 'copy' && !spec.computed && !spec.shared)
    return {
      target,
      columns: spec.columns,
      numbered: false,
      copy: async () => straight(),
      settle: async () => new Set(),
    };
  const stage = stageOf(spec);
  const key = identList(spec.upsertKey);
  const insert = insertStaged(schema, spec);
  const onConflict = `ON CONFLICT (${key}) DO NOTHING`;
  const { shared } = spec;
  const returned = identList([...new Set([...spec.upsertKey, ...(shared?.key ?? [])])]);
  const claimed = shared ? `, claimed AS (${claimWritten(shared)})` : '';
  // Lines carry the expected values of generated columns, which COPY cannot skip.
  const isStaged = (): boolean => spec.computed !== undefined || shared !== undefined || met.has(spec.table);
  let used = false;
  return {
    target,
    columns: spec.columns,
    get numbered() {
      return isStaged();
    },
    stage: () => {
      if (isStaged()) return false;
      met.add(spec.table);
      return true;
    },
    copy: async () => {
      if (!isStaged()) return straight();
      // Recreate it each time: a rollback to a savepoint may have dropped it.
      await prepareStage(client, schema, spec);
      // Another writer may have used it in this transaction.
      if (used || spec.computed) await client.query(`TRUNCATE ${stage}`);
      used = true;
      return copyIn(client, `${stage} (perennial_n, ${columns})`);
    },
    settle: async (copied) => {
      if (!isStaged()) return new Set();
      if (spec.mode === 'copy') {
        await client.query(claiming(insert, shared));
        return new Set();
      }
      await client.query('SAVEPOINT perennial_insert');
      const { rowCount } = await client.query(claiming(`${insert} ${onConflict}`, shared));
      if (rowCount === copied) {
        await client.query('RELEASE perennial_insert');
        return new Set();
      }
      // Some keys collided. Only now run the slower query that identifies them.
      await client.query('ROLLBACK TO perennial_insert');
      const lost = await textRows(
        client,
        `WITH written AS (${insert} ORDER BY perennial_n ${onConflict} RETURNING ${returned})${claimed}
         SELECT n FROM (
           SELECT s.perennial_n AS n, row_number() OVER (PARTITION BY ${spec.upsertKey.map((c) => `s.${identList([c])}`).join(', ')} ORDER BY s.perennial_n) AS place,
             EXISTS (SELECT FROM written w WHERE ${spec.upsertKey.map((c) => `w.${identList([c])} = s.${identList([c])}`).join(' AND ')}) AS won
           FROM ${stage} s) AS judged
         WHERE place > 1 OR NOT won`,
      );
      await client.query('RELEASE perennial_insert');
      return new Set(lost.map(([n]) => Number(n)));
    },
  };
};
