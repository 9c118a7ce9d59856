import type pg from 'pg';
import { ownRows } from '../mapping/ownership.ts';
import type { Shared } from '../ports.ts';
import { copyOut } from '../postgres/copy-text/copy-out.ts';
import { identList, qualified } from '../postgres/identifier.ts';
import { BucketSums, loadHash } from './bucket-sums.ts';

export type ReadSums = {
  schema: string;
  table: string;
  /** The key first, as the rows were written. */
  columns: readonly string[];
  keyColumns: number;
  buckets: number;
  /** SQL row filter; the table's alias is `t`. */
  where?: string;
  shared?: Shared;
  signal: AbortSignal;
  beat?: (rows: number) => void;
};

export type TableSums = { rows: number; sums: BucketSums };

/** Reads the target table back and hashes it in the same way as the load did. */
export const readSums = async (client: pg.Client, spec: ReadSums): Promise<TableSums> => {
  const { schema, table, columns, keyColumns, buckets, where = 'true', signal, beat } = spec;
  const hash = await loadHash();
  const sums = new BucketSums(buckets);
  let rows = 0;
  const query = `SELECT ${identList(columns)} FROM ${qualified(schema, table)} t WHERE ${where} AND ${ownRows(spec.shared)}`;
  for await (const lines of copyOut(client, query, signal)) {
    sums.addLines(hash, lines, keyColumns);
    rows += lines.ends.length;
    beat?.(rows);
  }
  return { rows, sums };
};
