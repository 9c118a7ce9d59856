/** What a migration needs of the database it reads and of the one it writes. Every adapter runs the same contract suite. */

import type { SourceRow, TargetRow } from '@perennial/domain/delivery/migration/row/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { Text } from '@perennial/messages/message';
import type { LargeObjectStore } from './large-objects/store.ts';
import type { Lines } from './postgres/copy-text/row-reader.ts';
import type { SourceFacts } from './probe/source-facts.ts';

/**
 * A key range with `after` exclusive and `upTo` inclusive, as text in `key` order. An absent bound is open.
 * Keyless tables use physical row positions.
 */
export type ChunkRange = { after?: readonly string[]; upTo?: readonly string[] };

export type ReadSpec = {
  table: string;
  /** A merged table's column is written `other.column`. */
  columns: readonly string[];
  /** Tables to left-join. Each may match at most one row. */
  merge?: readonly { table: string; on: readonly string[] }[];
  /** Empty: read by physical row position. */
  key: readonly string[];
  where?: string;
  /** It runs a plan's filter or a view, which must see the source as its own clients do. */
  hasUserSql?: boolean;
  /** `money` as the server prints it, which is how a target's rows are compared; otherwise as a plain number. */
  printed?: true;
  /** The mapper's `prepare`. A run's source awaits it for each batch before handing the batch on. */
  prepare?: (rows: readonly SourceRow[]) => Promise<void>;
};

/**
 * A block of rows. It may live until its chunk commits, so it holds only bytes and decodes fields on demand,
 * which keeps the per-row arrays short-lived.
 */
export type RowBatch = {
  length: number;
  each: (take: (row: SourceRow, index: number) => void) => void;
  row: (index: number) => SourceRow;
  /** The rows as valid UTF-8 COPY text, if available. Lets unchanged fields be copied as bytes. */
  lines?: () => Lines | undefined;
  /** The bytes of one row exactly as the source sent them, for the quarantine. */
  raw: (index: number) => Uint8Array;
  /** Why a row is malformed, e.g. too many fields. Absent for sources that cannot have such rows. */
  fault?: (index: number) => RowFault | undefined;
  /** The row's number as a spreadsheet shows it. Absent for databases and very large text files. */
  sheetRow?: (index: number) => number | undefined;
};

/** `rule` appears in the quarantine and the report. */
export type RowFault = Text & { rule: string };

/**
 * Slow parts of a catalogue that a reader may leave out. `sizes`: the tables' `bytes`, which opens every table's files,
 * and up-to-date estimates of their `rows`.
 * `objects`: the schema's `objects` and `features`. `features`: only these, and the objects of kind `definition`.
 */
export type CatalogPart = 'sizes' | 'objects' | 'features';

export type SourcePort = {
  /** With `only`, other tables may be left out. */
  introspect: (only?: readonly string[], skip?: readonly CatalogPart[]) => Promise<SchemaInfo>;
  /** The greatest key there is now; rows that come later belong to the delta. Undefined: the table is empty. */
  upperBound: (spec: ReadSpec) => Promise<readonly string[] | undefined>;
  /** The key that ends a chunk of about `rows` rows after `after`; undefined: `upTo` comes first. */
  cut: (
    spec: ReadSpec,
    after: readonly string[] | undefined,
    upTo: readonly string[],
    rows: number,
  ) => Promise<readonly string[] | undefined>;
  /** Rows of a range in the order of the key, streamed; memory stays bounded whatever the range. */
  read: (spec: ReadSpec, range: ChunkRange, signal: AbortSignal) => AsyncIterable<RowBatch>;
  /**
   * Until `close`, `read` returns the tables as they are now, provided that no two reads overlap. A plan's SQL queries
   * still see later changes. Absent for files.
   */
  holdSnapshot?: () => Promise<void>;
  /** Exact row count. */
  count: (spec: ReadSpec) => Promise<bigint>;
  /** Counts whole tables in one statement. A table that is missing from the result needs `count`. */
  countTables?: (tables: readonly string[]) => Promise<Map<string, bigint>>;
  /** Runs a plan's query read-only and returns at most `limit` rows. Absent for sources without SQL. */
  ask?: (sql: string, limit: number, timeoutMs: number) => Promise<(string | null)[][]>;
  /** How `ask` names a staged file's table, quoted. */
  relation?: (table: string) => string;
  /** Absent where text is compared exactly. */
  collationOf?: (table: string, column: string) => Promise<string | undefined>;
  /** Privileges, indexes and change capture support. Absent for files. */
  inspect?: (tables: readonly string[]) => Promise<SourceFacts>;
  /** Server load metrics, for throttling. Absent for files. */
  server?: SourceServer;
  /** Blocks and restores writes for the cutover. Absent for read-only sources. */
  freezing?: Freezing;
  /** Absent if the source has no auto-increment columns. */
  counters?: Counters;
  sequences?: Sequences;
  /** Only drafts need these. */
  roles?: () => Promise<Pick<SchemaInfo, 'roles' | 'grants'>>;
  largeObjects?: LargeObjectStore;
  close: () => Promise<void>;
};

/**
 * Where a sequence or AUTO_INCREMENT is, in decimal. Its next number is `last` + `step`, even if `last` was never issued.
 * `rewound`: it was restarted before its start value.
 */
export type Position = { last: string; step?: string; rewound?: true };

export type Counter = Position & { table: string; column: string };

export type Counters = {
  read: (tables: readonly string[]) => Promise<Counter[]>;
  /** Moves them past the stored values and `issued`. */
  advance?: (tables: readonly string[], issued: readonly Counter[]) => Promise<void>;
};

/** By the sequences' names. */
export type Sequences = {
  read: (names: readonly string[]) => Promise<Map<string, Position>>;
  /** Each continues at its position, unless it is further already. Absent for a file. */
  advance?: (positions: ReadonlyMap<string, Position>) => Promise<void>;
};

export type SourceServer = {
  /** Number of active sessions, excluding Perennial's. */
  busy: () => Promise<number>;
  /** Replication lag; 0 if the server is not a replica. */
  lagMs: () => Promise<number>;
};

/** All methods are idempotent. The plan's `statements` replace the built-in freeze. */
export type Freezing = {
  /** `tables`: those that the plan reads. After `limitMs` the built-in freeze ends by itself, even if nobody can reach the server. */
  freeze: (statements?: readonly string[], tables?: readonly string[], limitMs?: number) => Promise<void>;
  /** Lifts the limit. Returns false if it was reached first. */
  hold: () => Promise<boolean>;
  /** Undoes `hold`: the freeze ends after `limitMs`. A freeze that still has a limit keeps it. */
  limit: (limitMs: number) => Promise<void>;
  unfreeze: (statements?: readonly string[]) => Promise<void>;
  /** Sessions that still write, by name; empty once the freeze holds. */
  writers: () => Promise<string[]>;
};

/** One writer's part of a target table. */
export type Shared = {
  run: string;
  /** The writer's name in the plan. */
  name: string;
  table: string;
  /** Columns by which the ledger records each row's owner. */
  key: readonly string[];
  /** Rows without an owner count as this writer's, so that verification reports them. */
  isDefault: boolean;
};

export type WriteSpec = {
  table: string;
  columns: readonly string[];
  upsertKey: readonly string[];
  /** As in `Writes` of the mapper. */
  computed?: readonly string[];
  identities?: readonly string[];
  mode: 'copy' | 'upsert';
  /** Set if the table also holds rows that this table of the plan does not write. */
  shared?: Shared;
};

/** What a chunk did, exact: `read = written + quarantined + merged`. */
export type ChunkCount = { read: number; written: number; quarantined: number; merged: number };

export type { SourceRow, TargetRow };
