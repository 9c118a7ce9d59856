/**
 * The plan of one migration, as its author writes it and as it is approved. Its hash (of the canonical JSON) is what
 * a signature binds; any edit makes another plan. Names of columns and tables are the databases' own.
 */

import type { PolicyId } from '../../../platform/approval/rules.ts';
import type { PhasePlan } from '../../../platform/flow/phase-plan/rules.ts';
import type { TablePrivilege } from '../schema-info/rules.ts';
import type { CreateTarget } from '../target/rules.ts';
import type { ColumnPlan, Expression, Rule } from './column/rules.ts';

export type { Check, ColumnPlan, Condition, Expression, Fix, Rule, RuleAction } from './column/rules.ts';

/** `secret:NAME` of the tenant or `env:NAME` of the worker; never the credential itself. */
export type SecretName = `secret:${string}` | `env:${string}`;
export type ConnectionName = SecretName | `upload:${string}`;

/** How bytes of text columns are to be read. `utf-8` needs a database that guarantees it or is checked row by row. */
export const encodings = ['utf-8', 'gb18030', 'gbk', 'latin1'] as const;
export type Encoding = (typeof encodings)[number];

/** With a list, each value is read in the listed encoding that it looks like, and quarantined if it looks like another. */
export type ColumnEncoding = Encoding | Encoding[];

/** How the text of a database is read. Columns are named `table.column`. */
export type TextSettings = {
  encoding?: Encoding;
  /** Overrides `encoding`. */
  columnEncodings?: Record<string, ColumnEncoding>;
  /** Quarantines values that look like another encoding than `encoding`. */
  strictEncoding?: boolean;
  /** MySQL foreign key columns that are read with the case, accents and trailing spaces of the row they refer to. */
  parentSpelling?: string[];
};

export type DatabaseSource = TextSettings & {
  kind: 'postgres' | 'mysql';
  connection: ConnectionName;
  /** PostgreSQL: the schema, `public` unless given. MySQL: the database, that of the connection unless given. */
  schema?: string;
  /** Zone of timestamps that carry none. */
  timeZone?: string;
};

/** How an exported sheet or text file is read. It names no data row, so it also fits a longer export. */
export type SheetSettings = {
  /** Title rows above the header. */
  skip?: number;
  headerRows?: number;
  /** Totals, subtotals and footers. `check` leaves them out and compares their sums; `omit` only leaves them out. */
  summaryRows?: 'check' | 'omit' | 'data';
  /** Whether a cell that is merged over rows gives its value to each of them. */
  merged?: 'fill' | 'first';
  /** Exceptions to `fill`: amounts, which would be multiplied. */
  mergedOnce?: string[];
  /** By column: whether 101 in the format `000000` is read as 000101. */
  codes?: Record<string, 'displayed' | 'stored'>;
  /** Rows and cells that are struck through. */
  struck?: 'omit' | 'keep';
  /** Codes keep the spaces around them. */
  spaces?: 'trim' | 'keep';
  /** A column may show several currencies, although only its numbers are migrated. */
  currencies?: 'mixed';
};

export type FileSource = {
  kind: 'files' | 'bacpac';
  /** Names an upload, or a path on the worker's host: a folder for `files`, the file for `bacpac`. */
  connection: ConnectionName;
  encoding?: Encoding;
  timeZone?: string;
  /** By table. */
  sheets?: Record<string, SheetSettings>;
};

export type Source = DatabaseSource | FileSource;

/** A MySQL or MariaDB target is loaded in staging, and delivered from there. */
export type Target = { kind: 'postgres' | 'mysql'; connection: ConnectionName; schema?: string };

/** A PostgreSQL server on which the run gets a database of its own. `built-in` is the installation's. */
export type Staging = { connection: ConnectionName | 'built-in' };

/**
 * One source row becomes many rows of another table: lots kept as lines of text, and the like. Parts that are blank are
 * left out and not numbered.
 */
export type Split = {
  /** The target's table. */
  into: string;
  of: Expression;
  separator: string;
  /** Columns of each part: `{ part: ... }` of the whole, `{ from: '$item' }` the part, `{ from: '$index' }` its number from 1. */
  columns: ColumnPlan[];
};

export type TablePlan = {
  /** Unique within the plan; names the table in ledgers, commands and reports. */
  name: string;
  from: string;
  /** More sources joined one to one, `on` columns of the same names in both: their columns are `other.column` in expressions. */
  merge?: { table: string; on: string[] }[];
  to: string;
  /** Columns that order the copy. Defaults to the source's primary key, or else the physical row position. */
  key?: string[];
  /** Target columns that identify a row. Defaults to the primary key; `[]` means keyless. */
  upsertKey?: string[];
  /** `copy` only inserts and needs an empty target. `upsert`, the default, is idempotent. */
  mode?: 'copy' | 'upsert';
  /** A condition in the source's SQL; what it leaves out is counted as excluded. */
  where?: string;
  /** The author's reasons why amounts may be lost, counted more than once, or written to a field of the opposite name. */
  allow?: { dropped?: string; repeated?: string; crossed?: string };
  columns: ColumnPlan[];
  /** Columns that `columns` does not write are copied from the source's columns of the same names. */
  otherColumns?: 'same-name';
  splits?: Split[];
  /** Table-level rules; see `Rule`. */
  rules?: Rule[];
  /** Rows that are equal in these columns of the target are taken for one; see `onMerge`. */
  mergeOn?: string[];
  /** Change capture method: replication log, a last-modified column, or none. */
  delta?: { by: 'log' } | { by: 'updatedAt'; column: string } | { by: 'none' };
  /**
   * For `reverse-delta`: expressions over target columns for the old-system columns that cannot be derived
   * from `columns`. `listed` only records this table's post-cutover writes.
   */
  back?: 'listed' | ReverseColumnPlan[];
};

export type ReverseColumnPlan = { to: string; value: Expression };

/** A check that must hold in the target. Its query returns the violating rows, so an empty result passes. */
export type Invariant = {
  id: string;
  title: { zh: string; en: string };
  target: string;
  /** If set, both queries must return the same rows instead. */
  source?: string;
};

/** One row for each distinct `groupBy`, with the exact sums of the columns in `sum`. Needs no SQL. */
export type Aggregate = { from: string; groupBy: string[]; sum: string[] };

/** Read like a view of the source, without one being created. */
export type SourceQuery = { name: string } & ({ sql: string } | Aggregate);

/** The sum of one source column, against that of the rows written by the plan's `table`. Its difference is explained. */
export type ColumnTotal = Pick<Invariant, 'id' | 'title'> & {
  source: Aggregate;
  target: { table: string; column: string };
};

/** Both sides of a total in SQL return the grouping columns followed by one amount. */
export type Total = Pick<Invariant, 'id' | 'title'> & {
  source: string | Aggregate;
  target: string | ColumnTotal['target'];
};

export const isColumnTotal = (total: Total): total is ColumnTotal => typeof total.target !== 'string';

export const maxTotals = 100;

/** A goal of the migration, evidenced by `tables` and `invariants`. With neither, a person must assess it. */
export type Requirement = {
  id: string;
  title: { zh: string; en: string };
  tables?: string[];
  invariants?: string[];
};

export const exclusionKinds = ['schemas', 'tables', 'columns', 'sequences', 'features'] as const;

/** What is deliberately not migrated, by its name in the source. A column is `table.column`. */
export type Exclusion = { reason: string; largeObjects?: true } & Partial<
  Record<(typeof exclusionKinds)[number], string[]>
>;

/** The role that the application uses in the target. Smoke checks run as it, unless they name another. */
export type Application = {
  role: string;
  /** Without `tables`, a grant is for every table that the plan writes. */
  grants?: { privileges: TablePrivilege[]; tables?: string[] }[];
};

/** Limited because the workflow's state has an entry per table. */
export const maxPlanTables = 2_000;

export const verifyLevels = ['L0', 'L1', 'L2'] as const;
export type VerifyLevel = (typeof verifyLevels)[number];

export const phases = [
  'requirements',
  'profile',
  'rehearsal',
  'approval',
  'load',
  'verify',
  'reconciliation',
  'delta',
  'go-no-go',
  'cut-over',
  'smoke',
  'hypercare',
] as const;
export type Phase = (typeof phases)[number];

export type Plan = {
  /** Versions 1 and 2 are read only for runs that exist, whose proofs say what they leave out. */
  version: 1 | 2 | 3;
  name: string;
  site: string;
  /** Each is a ticket of the run, and a line of its report. */
  requirements?: Requirement[];
  source: Source;
  target: Target;
  staging?: Staging;
  /** The number of an earlier run, whose rows this load replaces and whose ids it keeps. */
  replaces?: string;
  tables: TablePlan[];
  queries?: SourceQuery[];
  /** Target tables whose rows from before the run, such as an installer's, are kept. */
  existingRows?: string[];
  /** MySQL's zero dates become NULL in nullable columns that are paired by name. */
  zeroDatesAsNull?: boolean;
  /** Sequences that no column uses. The target's sequence of the same name continues where the source's stops. */
  sequences?: string[];
  /** Sequences of the target that no column owns, with the column that the application fills from each. */
  targetSequences?: { name: string; table: string; column: string }[];
  /** PostgreSQL's large objects are copied under the same OIDs. */
  largeObjects?: true;
  exclude?: Exclusion[];
  application?: Application;
  chunk?: {
    /** Maximum rows per chunk, since they stay in memory until written. Defaults to 20,000. */
    rows?: number;
    /** Target duration, to which the chunk size adapts. Defaults to 1.5 s. */
    targetMs?: number;
    /** Concurrent workers per table. Defaults to 2. */
    lanes?: number;
  };
  /** Limits the load on both databases. Can be overridden during the run. */
  throttle?: {
    /** Read by all lanes of the run together. */
    rowsPerSecond?: number;
    /** Sessions of all lanes with the source; each lane has two. */
    maxSourceSessions?: number;
    /**
     * No chunk begins while more sessions than this are at work on the source's server, ours left out: `active` ones of
     * PostgreSQL, `Threads_running` of MySQL and MariaDB.
     */
    maxActiveSessions?: number;
    /** No chunk begins while a standby of the target is further behind than this, or a source that is itself a replica. */
    maxLagMs?: number;
    /** Local hours of the source in which it runs at full speed; outside them at `rowsPerSecond`. */
    hours?: { from: string; to: string };
  };
  verify: { level: VerifyLevel; invariants?: Invariant[]; totals?: Total[] };
  rehearsals?: { count: number; connection?: ConnectionName };
  /** How many of the rows read a rehearsal may quarantine, in percent. */
  quarantine?: {
    /** Of all tables together, 1 unless given. */
    maxPercent?: number;
    /** Of each table, 10 unless given. */
    maxTablePercent?: number;
    /** Replaces `maxTablePercent` for the tables named. */
    tables?: Record<string, number>;
  };
  capture?: {
    /** WAL that the replication slot may retain on the source before it is dropped; 4,096 unless given. */
    maxRetainedWalMb?: number;
  };
  /** The run ends once the load is verified: no change capture, no freeze, no cutover. */
  loadOnly?: boolean;
  /** Nobody works in the target yet, so one load approval also covers the reloads into the same tables. */
  notInService?: boolean;
  /** Id of the approval policy at each gate. Only a load-only plan has no `goNoGo`. */
  approvals: { load: PolicyId; goNoGo?: PolicyId; waive?: PolicyId; rollbackLate?: PolicyId };
  phases?: Partial<Record<Phase, PhasePlan>>;
  cutover?: {
    checklist: { id: string; title: string }[];
    /** Maximum duration of the freeze, whether or not the cutover completes. */
    freezeMs: number;
    countdownMs?: number;
    /** Allows the cutover only within a maintenance window of the site, and never during a change freeze. */
    withinWindows?: boolean;
    freeze?: string[];
    unfreeze?: string[];
    flip?: { alias: string };
    /**
     * `role`: the target role that runs the check. Defaults to the application's role, or the migration user.
     */
    smoke?: { id: string; role?: string; sql: string }[];
    reverseWindowMs?: number;
  };
  hypercareMs?: number;
  rollback?: { strategy: 'truncate' | 'restore' | 'reverse-delta'; note?: string };
  /** `table.column` of the target that cannot be brought back. */
  irreversible?: string[];
  /** DDL with which the run creates the target's schema. */
  createTarget?: CreateTarget;
};

/** The name of a drafted plan that nobody has named. */
export const defaultPlanName = 'migration';
