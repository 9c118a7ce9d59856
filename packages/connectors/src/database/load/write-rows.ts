/**
 * Writes a chunk's lines. A type or constraint error is narrowed down to single rows, by the reported line
 * number or by bisection, so that a bad row never blocks the others.
 */
import type { Text } from '@perennial/messages/message';
import type pg from 'pg';
import { isDataError } from '../is-permanent-error.ts';
import { textRows } from '../postgres/session.ts';
import { type BrokenKey, findOrphans } from './find-orphans.ts';
import type { LineStore } from './line-store.ts';
import type { TableWriter } from './table-writer.ts';

export type TableLines = { table: string; writer: TableWriter; store: LineStore };

/** The target's error for a rejected row. */
export type Refused = Text & { row: number; table: string; code: string; column?: string };
export type Collided = { row: number; table: string; line: number };
export type Written = { refused: Refused[]; collided: Collided[] };

type DatabaseError = {
  code: string;
  message: string;
  where?: string;
  column?: string;
  detail?: string;
  schema?: string;
  table?: string;
  constraint?: string;
};
const isDatabaseError = (error: unknown): error is DatabaseError =>
  error instanceof Error &&
  'code' in error &&
  typeof error.code === 'string' &&
  /^[0-9A-Z]{5}$/.test(error.code);

const aboutData = ({ code }: DatabaseError): boolean => isDataError(code);

const keyTaken = '23505';
const parentMissing = '23503';

class RowError extends Error {
  readonly refused: Omit<Refused, 'row'> & { row?: number };
  readonly broken: BrokenKey | undefined;
  constructor(refused: Omit<Refused, 'row'> & { row?: number }, broken?: BrokenKey) {
    super(refused.message);
    this.refused = refused;
    this.broken = broken;
  }
}

const brokenKey = ({ code, schema, table, constraint }: DatabaseError): BrokenKey | undefined =>
  code === parentMissing && schema !== undefined && table !== undefined && constraint !== undefined
    ? { schema, table, constraint }
    : undefined;

/** `sent` maps the server's 1-based line number to an index in the store. */
const refusedOf = (error: unknown, { table, store }: TableLines, sent: (line: number) => number): unknown => {
  if (!isDatabaseError(error) || !aboutData(error)) return error;
  const line = /^COPY .*?, line (\d+)/m.exec(error.where ?? '')?.[1];
  const row = line === undefined ? undefined : store.rowOf(sent(Number(line)));
  const column = error.column ?? /, column ([^:]+)(?::|$)/.exec(error.where ?? '')?.[1];
  const refused = {
    table,
    code: error.code,
    message: error.detail === undefined ? error.message : `${error.message}: ${error.detail}`,
    ...(row === undefined ? {} : { row }),
    ...(column === undefined ? {} : { column }),
  };
  return new RowError(refused, brokenKey(error));
};

/** Line ranges that remain after skipping all lines of the `lost` rows. */
const stretches = (
  store: LineStore,
  range: { from: number; to: number },
  lost: ReadonlySet<number>,
): [number, number][] => {
  if (lost.size === 0) return [[range.from, range.to]];
  const kept: [number, number][] = [];
  for (let i = range.from; i < range.to; i++) {
    if (lost.has(store.rowOf(i))) continue;
    const last = kept.at(-1);
    if (last && last[1] === i) last[1] = i + 1;
    else kept.push([i, i + 1]);
  }
  return kept;
};

const numberIn = (parts: readonly [number, number][], nth: number): number => {
  let before = 0;
  for (const [from, to] of parts) {
    if (nth <= before + to - from) return from + nth - before - 1;
    before += to - from;
  }
  return -1;
};

/** Tries to write the rows [from, to). Throws `RowError` on a data error. */
const attempt = async (
  tables: readonly TableLines[],
  from: number,
  to: number,
  without: ReadonlySet<number>,
): Promise<Collided[]> => {
  const collided: Collided[] = [];
  const lost = new Set(without);
  for (const [index, lines] of tables.entries()) {
    const { table, writer, store } = lines;
    const parts = stretches(store, store.linesOf(from, to), lost);
    if (parts.every(([start, end]) => start === end)) continue;
    try {
      const copy = await writer.copy();
      for (const [start, end] of parts)
        for (const piece of writer.numbered ? store.numbered(start, end) : store.slice(start, end))
          await copy.write(piece);
      const copied = await copy.end();
      const sent = parts.reduce((sum, [start, end]) => sum + end - start, 0);
      // A trigger skipped rows; staging identifies which.
      if (copied !== sent && writer.stage && !writer.numbered)
        throw new RowError({ table, code: keyTaken, message: `${table} took ${copied} of ${sent} rows` });
      for (const line of await writer.settle(copied)) {
        const row = store.rowOf(line);
        collided.push({ row, table, line });
        if (index === 0) lost.add(row);
      }
    } catch (error) {
      throw refusedOf(error, lines, (nth) => numberIn(parts, nth));
    }
  }
  return collided;
};

/** Returns all rows with a missing parent, or none if the error has another cause. */
const orphansOf = async (
  client: pg.Client,
  broken: BrokenKey,
  { table, writer, store }: TableLines,
  parts: readonly [number, number][],
): Promise<Refused[]> => {
  const lines = function* () {
    for (const [start, end] of parts) yield* store.numbered(start, end);
  };
  const found = await findOrphans(client, broken, writer.columns, lines());
  // Deduplicate: one row may be split into several orphaned lines.
  const rows = new Map(found.map(({ line, text }) => [store.rowOf(line), text]));
  return [...rows].map(([row, text]) => ({ row, table, code: parentMissing, ...text }));
};

const write = async (
  client: pg.Client,
  tables: readonly TableLines[],
  from: number,
  to: number,
  without: ReadonlySet<number> = new Set(),
): Promise<Written> => {
  if (from >= to) return { refused: [], collided: [] };
  await client.query('SAVEPOINT perennial_rows');
  try {
    const collided = await attempt(tables, from, to, without);
    await client.query('RELEASE perennial_rows');
    return { refused: [], collided };
  } catch (error) {
    if (!(error instanceof RowError)) throw error;
    await client.query('ROLLBACK TO perennial_rows');
    await client.query('RELEASE perennial_rows');
    const { row: named, ...refused } = error.refused;
    const lines = tables.find(({ table }) => table === refused.table);
    if (refused.code === keyTaken && lines?.writer.stage?.()) return write(client, tables, from, to, without);
    if (error.broken !== undefined && lines !== undefined && to - from > 1) {
      const parts = stretches(lines.store, lines.store.linesOf(from, to), without);
      const orphans = await orphansOf(client, error.broken, lines, parts);
      if (orphans.length > 0) {
        const rest = await write(
          client,
          tables,
          from,
          to,
          new Set([...without, ...orphans.map((one) => one.row)]),
        );
        return { refused: [...orphans, ...rest.refused], collided: rest.collided };
      }
    }
    const row = to - from === 1 ? from : named;
    const middle = (from + to) >> 1;
    // Exclude the row if the server identified it; otherwise bisect.
    const parts: [number, number][] =
      row === undefined
        ? [
            [from, middle],
            [middle, to],
          ]
        : [
            [from, row],
            [row + 1, to],
          ];
    const all: Written = { refused: row === undefined ? [] : [{ ...refused, row }], collided: [] };
    for (const [start, end] of parts) {
      const part = await write(client, tables, start, end, without);
      for (const one of part.refused) all.refused.push(one);
      for (const one of part.collided) all.collided.push(one);
    }
    return all;
  }
};

/**
 * Makes deferred key constraints immediate, because an error at commit cannot be traced to a row. Constraint
 * triggers stay deferred, since they may span several tables.
 */
const makeConstraintsImmediate = async (client: pg.Client, tables: readonly TableLines[]): Promise<void> => {
  const [row] = await textRows(
    client,
    `SELECT string_agg(format('%I.%I', n.nspname, c.conname), ', ') FROM pg_constraint c JOIN pg_namespace n ON n.oid = c.connamespace
     WHERE c.conrelid = ANY ($1::regclass[]) AND c.condeferred AND c.contype <> 't'`,
    [tables.map(({ writer }) => writer.target)],
  );
  if (row?.[0]) await client.query(`SET CONSTRAINTS ${row[0]} IMMEDIATE`);
};

/**
 * Writes the rows [from, to) except `without`, within the chunk's transaction. No part of a rejected row is
 * written.
 */
export const writeRows = async (
  client: pg.Client,
  tables: readonly TableLines[],
  from: number,
  to: number,
  without?: ReadonlySet<number>,
): Promise<Written> => {
  if (from < to) await makeConstraintsImmediate(client, tables);
  return write(client, tables, from, to, without);
};
