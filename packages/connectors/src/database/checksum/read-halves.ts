/** Reads a large table back in two sessions. One server process prints rows more slowly than they are hashed. */
import type pg from 'pg';
import { inSnapshot } from '../ledger/transaction.ts';
import { qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { type ReadSums, readSums, type TableSums } from './read-sums.ts';

/** 32 MB with the default block size. A smaller table is read before a second session pays off. */
const minBlocks = 4_096;

/** Returns no row unless the table can be split by row address, which servers before version 14 do by a full scan. */
const blocksSql = `
  SELECT pg_relation_size(c.oid) / current_setting('block_size')::int FROM pg_class c JOIN pg_am m ON m.oid = c.relam
  WHERE c.oid = $1::regclass AND c.relkind = 'r' AND m.amname = 'heap' AND NOT c.relhassubclass
    AND current_setting('server_version_num')::int >= 140000 AND current_setting('transaction_isolation') = 'repeatable read'`;

/** Like `readSums`. Splits the table only if `client` is `inSnapshot`, since both halves must see the same rows. */
export const readSumsInHalves = async (
  client: pg.Client,
  connect: () => Promise<pg.Client>,
  spec: Omit<ReadSums, 'where'>,
): Promise<TableSums> => {
  const [size] = await textRows(client, blocksSql, [qualified(spec.schema, spec.table)]);
  const blocks = Number(size?.[0] ?? 0);
  if (blocks < minBlocks) return readSums(client, spec);
  const [exported] = await textRows(client, 'SELECT pg_export_snapshot()');
  const middle = `'(${Math.floor(blocks / 2)},0)'::tid`;
  const read = { first: 0, second: 0 };
  const half = (session: pg.Client, which: keyof typeof read): Promise<TableSums> =>
    readSums(session, {
      ...spec,
      where: `t.ctid ${which === 'first' ? '<' : '>='} ${middle}`,
      beat: (rows) => {
        read[which] = rows;
        spec.beat?.(read.first + read.second);
      },
    });
  const other = await connect();
  const readSecond = async (): Promise<TableSums> => {
    // DDL that queues between the two sessions' locks would block both, and the server could not detect it.
    await other.query("SET LOCAL lock_timeout = '30s'");
    return half(other, 'second');
  };
  const reading = half(client, 'first');
  try {
    const [first, second] = await Promise.all([reading, inSnapshot(other, readSecond, `${exported?.[0]}`)]);
    first.sums.addAll(second.sums);
    return { rows: first.rows + second.rows, sums: first.sums };
  } finally {
    // The caller's session must be free again, also if the other one has failed.
    await Promise.allSettled([reading, other.end()]);
  }
};
