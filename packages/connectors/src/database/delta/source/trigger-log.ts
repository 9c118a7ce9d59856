/**
 * Trigger-based capture, for sources whose replication log is unavailable. Each change logs its table, key
 * and operation within the application's transaction. Confirmed entries are deleted by ID, never by range,
 * because commit order differs from ID order.
 */
import { hash } from 'node:crypto';
import type { CapturedTable, Change, ChangeSource, Fingerprints } from '../ports.ts';

export type ChangeLogEntry = { id: string; table: string; key: readonly string[]; op: 'I' | 'U' | 'D' | 'T' };

/** The oldest entries in ID order, and the age of the first. */
export type ChangeLogBatch = { notes: readonly ChangeLogEntry[]; lagMs?: number };

/** Engine-specific change log. */
export type ChangeLog = {
  /** Safe to repeat. Rejects with `CannotFollow` before anything is set up. */
  install: () => Promise<void>;
  /** Idempotent, also after a partial installation. */
  remove: () => Promise<void>;
  fingerprints: () => Promise<Fingerprints>;
  read: (limit: number) => Promise<ChangeLogBatch>;
  forget: (ids: readonly string[]) => Promise<void>;
  /** The highest visible ID, or 0 if the log is empty. */
  highest: () => Promise<string>;
  /** Whether any entry up to this ID remains. */
  anyUpTo: (id: string) => Promise<boolean>;
  close: () => Promise<void>;
};

export type TriggerLogOptions = {
  connectionString: string;
  schema?: string;
  tables: readonly CapturedTable[];
  /** One for each run: up to 30 of a-z, 0-9 and _. */
  name: string;
};

export const checkName = (name: string): void => {
  if (!/^[a-z0-9_]{1,30}$/.test(name))
    throw new RangeError(`"${name}" cannot name triggers: only a-z, 0-9 and _ can, up to 30 of them`);
};

/** Perennial's objects in the source share a prefix and fit every engine's identifier limit. */
export const changeLogTable = (name: string): string => `perennial_change_${name}`;
export const triggerName = (name: string, table: string, event: string): string =>
  `perennial_${name}_${hash('sha256', table).slice(0, 10)}_${event}`;

const keyValues = (json: string | null | undefined): string[] => {
  const key: unknown = JSON.parse(json ?? '[]');
  return Array.isArray(key) ? key.map(String) : [];
};

/** Parses rows of ID, table, key, operation and age in ms. `opOf` throws on an unknown operation. */
export const parseEntries = (
  rows: readonly (readonly (string | null)[])[],
  opOf: (text: string | null | undefined) => ChangeLogEntry['op'],
): ChangeLogBatch => {
  const [oldest] = rows;
  return {
    notes: rows.map(([id, table, key, op]) => ({
      id: id ?? '',
      table: table ?? '',
      key: keyValues(key),
      op: opOf(op),
    })),
    ...(oldest === undefined ? {} : { lagMs: Math.max(0, Number(oldest[4])) }),
  };
};

const ops = { I: 'insert', U: 'update', D: 'delete', T: 'truncate' } as const;

export const triggerLog = (book: ChangeLog): ChangeSource => ({
  deletes: 'seen',
  begin: () => book.install(),
  fingerprints: () => book.fingerprints(),
  changes: async (limit) => {
    const { notes, lagMs } = await book.read(limit);
    const cursor = JSON.stringify(notes.map(({ id }) => id));
    const items = notes.map(({ table, key, op }): Change => ({ table, key, op: ops[op] }));
    return { items, cursor, ...(lagMs === undefined ? {} : { lagMs }) };
  },
  confirm: async (cursor) => {
    const ids: unknown = JSON.parse(cursor);
    if (!Array.isArray(ids)) throw new RangeError('no cursor of this source');
    if (ids.length > 0) await book.forget(ids.map(String));
  },
  // Covers everything committed so far, as well as later commits with a lower ID.
  barrier: () => book.highest(),
  passed: async (mark) => !(await book.anyUpTo(mark)),
  end: async () => {
    await book.remove();
    await book.close();
  },
  close: () => book.close(),
});
