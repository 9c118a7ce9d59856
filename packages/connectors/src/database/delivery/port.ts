/** What a staged load needs of the database that receives it: write, read back, undo. */
import type { DeliveryFacts } from '@perennial/domain/delivery/migration/check/rules';
import type { ColumnInfo, ForeignKey } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { Text } from '@perennial/messages/message';
import type { Counter } from '../ports.ts';

/** Rows in COPY text format, without newlines. Bytes are plain hexadecimal, booleans 0 or 1, and instants in UTC. */
export type Batch = string[];

/** A column as the staging database holds it. `default` and `check` are PostgreSQL expressions. */
export type MirrorColumn = ColumnInfo & { default?: string; check?: string };

export type MirrorTable = {
  name: string;
  columns: MirrorColumn[];
  /** What identifies a row: the primary key, or a unique key without NULLs. May be empty. */
  key: string[];
  uniques: string[][];
  foreignKeys: ForeignKey[];
  counter?: { column: string; next: string };
};

/** `columns` of `child` hold values of `references` in `table`. */
export type Reference = ForeignKey & { child: string };

/** The rows that one entry of a plan writes to one table. */
export type Part = {
  table: string;
  entry: string;
  origin: { from: string; where: string };
  /** The table's key comes first. */
  columns: string[];
  /** Known from the mapping, whether or not the database declares them. */
  references: Reference[];
  /** Its rows follow the source until a cutover. */
  isLive?: true | undefined;
  /** In the order of the key. `skip` rows have been delivered, the last of them with the key `after`. */
  batches: (skip: number, after?: string) => AsyncIterable<Batch>;
};

/** `rows` were delivered; since then, `changed` of them were updated and `missing` deleted. */
export type ReadBack = { table: string; rows: number; changed: number; missing: number; keys: string[] };

export type Problem = { table: string; kind: string; text: Text };

export type DeliveredPart = Pick<Part, 'table' | 'entry' | 'origin' | 'columns'> & {
  run: string;
  rows: number;
  /** The rows that are still there, as they are now. */
  read: () => AsyncIterable<Batch>;
  /** Those of them that nobody else has written. Only for a table with a key. */
  untouched: () => AsyncIterable<Batch>;
};

export type DeliveryPort = {
  tableNames: () => Promise<string[]>;
  /** Omits tables that do not exist. */
  describe: (tables: readonly string[]) => Promise<MirrorTable[]>;
  inspect: (written: readonly string[], cutsOver?: boolean) => Promise<Omit<DeliveryFacts, 'repeated'>>;
  isSameAs: (url: string, schema: string | undefined) => Promise<boolean>;
  count: (table: string) => Promise<number>;
  read: (table: MirrorTable, limit?: number) => AsyncIterable<Batch>;
  rowsBy: (table: MirrorTable, by: string[], keys: Batch) => Promise<Batch>;
  /** Of all runs, except what was undone or replaced. */
  delivered: () => Promise<DeliveredPart[]>;
  /** The run that has replaced this one. */
  successor: (run: string) => Promise<string | undefined>;
  /** Tries one table's parts on a temporary copy that lacks the rows of the `replaced` runs. */
  rehearse: (table: string, parts: readonly Part[], replaced: readonly string[]) => Promise<Problem[]>;
  /** Call it before any change. Disconnects an earlier attempt of this run, and waits for other runs. */
  lock: (run: string) => Promise<void>;
  /** Lifts the freeze that a rollback has left. */
  unfreeze: () => Promise<void>;
  /** `lock` without waiting for other runs. */
  takeOver: (run: string) => Promise<void>;
  /** Leaves the port good for nothing else. The result counts a query's rows. With `alias`, it sees the target as in service. */
  smokeSession: (alias?: string) => Promise<(sql: string) => Promise<number>>;
  /** Continues where it was interrupted. A batch is committed only if it reads back as it was sent. */
  write: (run: string, parts: readonly Part[]) => Promise<{ problems: Problem[]; tables: ReadBack[] }>;
  advance: (counter: Counter) => Promise<void>;
  readBack: (run: string) => Promise<ReadBack[]>;
  /** Why the rows of these runs cannot be removed. */
  obstacles: (runs: readonly string[]) => Promise<Problem[]>;
  /** Saves and removes all rows of these runs, or none. */
  replace: (runs: readonly string[], by: string) => Promise<Problem[]>;
  /** Saves and removes a run's rows, and restores those that it replaced. */
  undo: (run: string) => Promise<{ problems: Problem[]; savedRows: number }>;
};
