/** Findings of plan validation, and the database facts that it needs besides the schemas. */

import type { Advice } from '@perennial/messages/plain';
import type { Encoding } from '../plan/rules.ts';

export type FindingLevel = 'error' | 'warning' | 'info';

/** `path` is a JSON pointer into the plan; `line` its line where the plan came as text. */
export type Finding = Advice & {
  level: FindingLevel;
  path: string;
  code: string;
  /** Set on a warning that arises only because files declare no types. Names the target's column. */
  routine?: { table: string; column: string };
  line?: number;
};

export const rights = ['select', 'insert', 'update', 'delete', 'truncate'] as const;
export type Right = (typeof rights)[number];

/** Counts of a column's non-ASCII values. */
export type TextSample = {
  table: string;
  column: string;
  texts: number;
  /** How many are invalid in the plan's encoding. */
  unread: number;
  /** How many are valid in each encoding. */
  /** Those that are valid UTF-8. */
  utf8: number;
  /** `other` counts the values that look like an encoding that is not `planned`. Absent from older workers. */
  detection?: { planned: readonly Encoding[]; needed: readonly Encoding[]; other: number };
};

/** `user`, `database`, `owner` and `sequence` are written as SQL names them. */
export type PostgresCaptureFacts = {
  engine: 'postgres';
  user: string;
  database: string;
  schema: string;
  standby: boolean;
  createsInDatabase: boolean;
  createsTemporary: boolean;
  createsInSchema: boolean;
  slots: { max: number; used: number };
  /** Tables of the plan that the user does not own, or with such a partition. */
  notOwned: readonly { table: string; owner: string }[];
  unlogged: readonly string[];
  /** The sequences that fill the plan's tables. */
  sequences: readonly { table: string; sequence: string; readable: boolean; writable: boolean }[];
};

export type MysqlCaptureFacts = {
  engine: 'mysql';
  database: string;
  /** Privileges on the whole database. */
  granted: readonly string[];
  /** The binary log does not keep the user from creating triggers. */
  trustsTriggers: boolean;
  /** The server's `read_only` is on, and applies to the user. */
  readOnly: boolean;
};

/** What change capture, the freeze and a rollback need. */
export type CaptureFacts = {
  /** Absent for files. */
  source?: PostgresCaptureFacts | MysqlCaptureFacts;
  target: PostgresCaptureFacts;
  /** Triggers of the target that could alter migrated values; `owned`: the user can disable it. */
  targetTriggers: readonly { name: string; owned: boolean }[];
};

export const expressionKinds = ['default', 'check', 'generated'] as const;
export type ExpressionKind = (typeof expressionKinds)[number];

/** A default, check or generated column that was not shown to behave alike in both databases. */
export type ExpressionDifference = {
  kind: ExpressionKind;
  /** The target's table, and its column or the check. */
  table: string;
  name: string;
  /** `missing`: the target has no such expression. `added`: the source has none. */
  outcome: 'differs' | 'missing' | 'added' | 'untested';
  /** On boundary values. Absent if only real rows differ, whose values are never shown. */
  example?: { input: string; source: string; target: string };
};

/** Of a MySQL or MariaDB target. */
export type DeliveryFacts = {
  database: string;
  /** `*` stands for the whole database. */
  missing: readonly { privilege: string; table: string }[];
  /** Written tables without transactions, or with row history. */
  engines: readonly { table: string; engine: string }[];
  triggers: readonly { name: string; undoable: boolean }[];
  /** Only for a plan with a cutover. `switchedBy`: the runs that have put the database in service. */
  cutover?: { keyless: readonly string[]; trustsTriggers: boolean; switchedBy: readonly string[] };
  isSource?: true;
  /** Runs that have delivered what this plan would deliver again, or (`isOther`) other rows into a table that `existingRows` lacks. */
  repeated: readonly { table: string; no: string; isOther?: boolean }[];
};

/** Facts measured on both databases. An absent fact is reported as unknown, never assumed to be fine. */
export type PlanFacts = {
  /** The source or the target is reached through a site agent or SSH. */
  tunnelled?: true;
  /** Current rows per target table. Only zero or non-zero matters. */
  targetRows?: Readonly<Record<string, number>>;
  rights?: {
    /** Absent for files, which only need to be readable. */
    source?: Readonly<Record<string, readonly Right[]>>;
    target: Readonly<Record<string, readonly Right[]>>;
    /** The schema `perennial` with the ledger is there, or may be created. */
    ledger: boolean;
  };
  /** Tables on which row-level security restricts the user. */
  policed?: { source: readonly string[]; target: readonly string[] };
  /** The target's user may see how far standbys are behind. */
  seesLag?: boolean;
  /** What the source's user may see of its server. Absent for files, which have none. */
  sourceSees?: { sessions: boolean; lag: boolean };
  /** Roles available to SET ROLE in the target, as the smoke checks require. */
  targetRoles?: readonly string[];
  /** Tables of the target that its user does not own, and whether they have a constraint that is not validated. */
  notOwned?: readonly { table: string; unvalidated: boolean }[];
  /** Why the target refuses queries of the plan, by their path in it. */
  refusedQueries?: Readonly<Record<string, string>>;
  /** The same for staged files. A filter is listed by its table's name, since a run reorders the tables. */
  refusedInStaging?: Readonly<Record<string, string>>;
  /** Bytes free where the target keeps its data. */
  diskFree?: number;
  /** Only of sources whose bytes are read in the plan's encoding. */
  sourceTexts?: readonly TextSample[];
  /** `postponed` counts the tables for which there was no time. */
  expressions?: { differences: readonly ExpressionDifference[]; postponed: number };
  /** Tables of which `sourceTexts` does not cover every row. */
  unscannedTexts?: readonly string[];
  /** Columns of the source's indexes by table, unique or not, primary keys included. */
  sourceIndexes?: Readonly<Record<string, readonly (readonly string[])[]>>;
  /** Changes can be read from the source's own log (PostgreSQL's `wal_level = logical`). */
  changeLog?: boolean;
  /** With `changeLog`: replica identity columns, by table. */
  identities?: Readonly<Record<string, readonly string[]>>;
  /** The source is a replica whose triggers miss replicated changes. Null if the user cannot check. */
  blindTriggers?: boolean | null;
  /** Whether capture triggers, the fallback for `changeLog`, can be created on every table that is read. */
  changeTriggers?: boolean;
  capture?: CaptureFacts;
  delivery?: DeliveryFacts;
};
