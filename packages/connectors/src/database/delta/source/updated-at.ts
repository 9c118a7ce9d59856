/**
 * Capture by polling a last-modified column, for sources where nothing may be installed. It misses deletes
 * and rows where the column is NULL; a count comparison finds those.
 */

import { msg } from '@perennial/messages/message';
import * as mysql from '../../mysql/identifier.ts';
import type { ReadSpec, SourcePort } from '../../ports.ts';
import * as postgres from '../../postgres/identifier.ts';
import { CannotFollow, type CapturedTable, type Change, type ChangeSource } from '../ports.ts';
import type { Watermarks } from './watermarks.ts';

export type UpdatedAtOptions = {
  source: SourcePort;
  engine: 'postgres' | 'mysql';
  tables: readonly (CapturedTable & { column: string })[];
  watermarks: Watermarks;
  /**
   * How far back each poll starts. A row is stamped when written but visible only on commit, so this must
   * exceed the longest transaction. Defaults to 300,000.
   */
  overlapMs?: number;
};

type Dialect = { ident: (name: string) => string; literal: (text: string) => string };

const dialects: Readonly<Record<UpdatedAtOptions['engine'], Dialect>> = {
  postgres,
  mysql: { ident: mysql.ident, literal: mysql.literal },
};

/** Subtracts from a timestamp, keeping its zone suffix if it has one. */
export const earlier = (instant: string, byMs: number): string => {
  const [, date, time = '00:00:00', zone = ''] =
    /^(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d:\d\d(?:\.\d{1,6})?))?(\+00)?$/.exec(instant) ?? [];
  const at = date === undefined ? Number.NaN : Date.parse(`${date}T${time}Z`);
  if (Number.isNaN(at)) throw new CannotFollow(msg('capture.badInstant', { instant }));
  return `${new Date(at - byMs).toISOString().replace('T', ' ').replace('Z', '')}${zone}`;
};

/** One poll of one table, from the watermark to the latest change at the start of the poll. */
type Sweep = { table: string; spec: ReadSpec; bound: readonly string[]; after?: readonly string[] };

type Poll = { no: number; sweeps: Sweep[]; reached: Map<string, string> };

export const updatedAt = (options: UpdatedAtOptions): ChangeSource => {
  const { source, engine, tables, watermarks, overlapMs = 300_000 } = options;
  const { ident, literal } = dialects[engine];
  const never = new AbortController().signal;
  let looks = 0;
  let confirmed = 0;
  let look: Poll | undefined;

  const specOf = ({ table, key, column }: UpdatedAtOptions['tables'][number], since?: string): ReadSpec => ({
    table,
    columns: key,
    key: [column, ...key.filter((name) => name !== column)],
    where:
      since === undefined
        ? `${ident(column)} IS NOT NULL`
        : `${ident(column)} >= ${literal(earlier(since, overlapMs))}`,
  });

  const begin = async (): Promise<void> => {
    const there = await watermarks.load();
    for (const followed of tables) {
      if (followed.key.length === 0)
        throw new CannotFollow(msg('capture.keyless', { table: followed.table }));
      if (there.has(followed.table)) continue;
      const [latest] = (await source.upperBound(specOf(followed))) ?? [];
      // In an empty table every future row is a change.
      const from = latest ?? '1970-01-01 00:00:00';
      earlier(from, 0);
      await watermarks.save(followed.table, from);
    }
  };

  const begun = async (): Promise<Poll> => {
    const from = await watermarks.load();
    const sweeps: Sweep[] = [];
    const reached = new Map<string, string>();
    looks += 1;
    for (const followed of tables) {
      const since = from.get(followed.table);
      if (since === undefined) throw new CannotFollow(msg('capture.notStarted', { table: followed.table }));
      const spec = specOf(followed, since);
      const bound = await source.upperBound(spec);
      if (bound === undefined) continue;
      sweeps.push({ table: followed.table, spec, bound });
      reached.set(followed.table, bound[0] ?? since);
    }
    return { no: looks, sweeps, reached };
  };

  const page = async (sweep: Sweep, limit: number): Promise<{ items: Change[]; end?: readonly string[] }> => {
    const { table, spec, bound, after } = sweep;
    const end = await source.cut(spec, after, bound, limit);
    const range = { upTo: end ?? bound, ...(after === undefined ? {} : { after }) };
    const items: Change[] = [];
    for await (const batch of source.read(spec, range, never))
      batch.each((row) => {
        const key = row.map((field) => {
          if (typeof field !== 'string') throw new CannotFollow(msg('capture.binaryKey', { table }));
          return field;
        });
        items.push({ table, key, op: 'touched' });
      });
    return { items, ...(end === undefined ? {} : { end }) };
  };

  return {
    deletes: 'unseen',
    begin,
    changes: async (limit) => {
      look ??= await begun();
      const [sweep] = look.sweeps;
      if (sweep === undefined) return { items: [], cursor: String(look.no) };
      const { items, end } = await page(sweep, limit);
      if (end === undefined) look.sweeps.shift();
      else sweep.after = end;
      // The watermark advances only after a complete poll; a crash restarts the poll.
      return { items, cursor: look.sweeps.length === 0 ? String(look.no) : '' };
    },
    confirm: async (cursor) => {
      if (look === undefined || cursor !== String(look.no)) return;
      for (const [table, watermark] of look.reached) await watermarks.save(table, watermark);
      confirmed = look.no;
      look = undefined;
    },
    // A poll already in progress may miss recent commits, so the next one must complete.
    barrier: async () => String(looks),
    passed: async (mark) => confirmed > Number(mark),
    end: () => watermarks.clear(),
    close: async () => undefined,
  };
};
