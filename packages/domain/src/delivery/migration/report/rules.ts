/**
 * The report of one run as it is sealed and signed: facts only, in no language. Instants are ISO-8601 in UTC, durations
 * milliseconds, counts of rows safe integers. Apart from totals and examples of changed values, it holds no values of rows.
 */

import type { Coded } from '@perennial/messages/plain';
import type { Preset } from '../../../platform/approval/rules.ts';
import type {
  Authentication,
  Meaning,
  Person,
  Verdict as SignedVerdict,
} from '../../../platform/signature/rules.ts';
import type { LaterWriteState } from '../back/rules.ts';
import type { Caveats, Coverage, SequencePosition } from '../coverage/rules.ts';
import type { IssueKind } from '../issues/rules.ts';
import type { ColumnPlan, exclusionKinds, Phase } from '../plan/rules.ts';
import type { Accounting, Explanation, ReplacedRows, SourceFile } from '../reconciliation/rules.ts';
import type { HeldRowState } from '../row/rules.ts';
import type { CleanUp } from '../run/abort/rules.ts';
import type { GateApproval, Outcome, RowCounts } from '../run/rules.ts';
import type { DatabaseObject, ObjectKind } from '../schema-info/rules.ts';
import type { CheckResult, Verdict } from '../verdict/rules.ts';

export type LocalizedText = { zh: string; en: string };

/** `evidence` has at most 300 characters. */
export type ReportCheck = Pick<CheckResult, 'level' | 'id' | 'verdict'> & Coded<'evidence'>;

/**
 * Quarantined rows by first violated rule. Resolved rows have `why` and `by`; waived ones also `approval`.
 */
export type HeldRows = {
  rule: string;
  state: HeldRowState;
  rows: number;
  why?: string;
  by?: string;
  approval?: string;
};

/**
 * A rule's counts for one column during the copy; `column` is empty for a row-level rule. Several rules may
 * count the same value. Fixing or waiving a row does not reduce `rejected`.
 */
export type RuleCount = { rule: string; column: string; fixed: number; warned: number; rejected: number };

/** `table`: as the plan calls it. */
export type TableRuleCount = RuleCount & { table: string };

/** Counts of captured post-cutover writes. `table` is absent if only the total is known. */
export type LaterWrites = { table?: string; state: LaterWriteState; rows: number };

/** Value counts of a source column. `longest` is in characters, or bytes for binary values. */
export type ProfiledColumn = {
  column: string;
  /** The engine's type name; absent for a merged table's column. */
  type?: string;
  nulls: number;
  empty: number;
  longest: number;
  /** Years for dates; for numbers, bounds rounded to one significant digit to hide actual values. */
  range?: [from: number, to: number];
  /** Values that cannot be read in the encoding the plan names. */
  undecodable: number;
  /** Values with control characters. */
  control: number;
};

/** A table of the source as the plan reads it. Counts of rows. */
export type TableProfile = {
  rows: number;
  /** Rows that the mapping would quarantine. */
  rejected: number;
  /** Rows with a duplicate target key. */
  repeatedKeys: number;
  /** References to rows missing from the source, counted per foreign key. */
  orphans: number;
  columns: ProfiledColumn[];
};

/** Amounts are exact decimals; null where a side lacks the group. `difference` is target minus source. */
export type TotalLine = { source: string | null; target: string | null; difference: string };

/** `rows` may be fewer than `groups`, and has the differing ones first. `sum` covers all; it is absent if a query failed. */
export type ReportTotal = LocalizedText &
  Coded<'evidence'> & {
    id: string;
    verdict: Verdict;
    groups: number;
    differing: number;
    rows: (TotalLine & { group: (string | null)[] })[];
    sum?: TotalLine;
    /** Of a column total, as is `into`: the target's `table.column`. */
    explained?: Explanation[];
    into?: string;
    /** The source's columns by which the run has broken a column total down. */
    groupedBy?: string[];
  };

/** A tuple, because one document holds the columns of all tables. */
export type TypedColumn = [name: string, type: string, required: boolean];

/** What the field mapping needs besides the plan, for one of its tables. */
export type TableFields = {
  name: string;
  /** Columns that are copied by name; only the name where no rule applies. */
  paired: (string | ColumnPlan)[];
  source: TypedColumn[];
  /** Of the table itself, then of its splits. */
  targets: TypedColumn[][];
};

export const measuredParts = [
  'profile',
  'table',
  'invariants',
  'constraints',
  'smoke',
  'later-writes',
  'comparison',
  'scope',
  'totals',
  'fields',
  'sequences',
  'large-objects',
  'privileges',
  'files',
  'replaced',
  'delivery',
  'reads',
  'paths',
  'accounting',
  'reconciliation',
] as const;

/** What a worker has measured in the databases, and when; a later measurement of the same part takes its place. */
export type Measured = {
  /** `load`, or `rehearsal-1`; `source` for a profile. */
  load: string;
  part: (typeof measuredParts)[number];
  /** Of parts `table` and `profile`; empty for the others. */
  table: string;
  /** Epoch ms. */
  at: number;
  checks: ReportCheck[];
  /** As the ledger in the target has it. */
  rows?: RowCounts;
  held?: HeldRows[];
  /** Absent where it was measured before rules were counted in reports. */
  rules?: RuleCount[];
  /** Of part `later-writes`. */
  later?: LaterWrites[];
  totals?: ReportTotal[];
  accounting?: Accounting;
  /** As it was put to the signers of the approval whose number is in `table`. */
  reconciliation?: Reconciliation;
  fields?: TableFields[];
  files?: SourceFile[];
  replaced?: ReplacedRows[];
  /** Of part `profile`. */
  profile?: TableProfile;
  /** Of part `scope`. */
  notCarried?: DatabaseObject[];
  coverage?: Coverage;
  /** The caveats of `coverage` that came from the plan's check or the profile, which run only once. */
  checked?: Caveats;
  /** Of part `reads`: the run began with a release that judges it by the list of amounts. */
  listsAmounts?: true;
  /** Of part `sequences`. */
  positions?: SequencePosition[];
};

/** What is not migrated. `rows` are those that a table's `where` leaves out. */
export type ReportScope = {
  excluded: {
    kind: (typeof exclusionKinds)[number] | 'largeObjects' | 'rows';
    names: string[];
    reason: string;
  }[];
  notCarried: { kind: ObjectKind; names: string[] }[];
  /** Absent in reports of earlier releases. */
  coverage?: Coverage;
};

/** The opening balance reconciliation. `load` is a rehearsal's name until the real load has been measured. */
export type Reconciliation = Accounting & {
  load: string;
  at: string;
  totals: ReportTotal[];
  files: SourceFile[];
  replaced: ReplacedRows[];
  excluded: ReportScope['excluded'];
  notices: Caveats['notices'];
};

/** `verdict` is null if the plan names no evidence, so that a person must assess it. */
export type ReportRequirement = LocalizedText & {
  id: string;
  shownBy: string[];
  verdict: Verdict | null;
  /** The approvals that accepted all of its non-passing checks. */
  accepted?: string[];
};

/** One version of the mapping, as it was signed or voided. */
export type ReportPlan = {
  version: number;
  hash: string;
  at: string;
  by: string;
  reason?: string;
  tables: number;
  columns: number;
  rules: number;
  invariants: number;
};

export type ReportMapping = {
  name: string;
  from: string;
  to: string[];
  columns: number;
  /** `columns` counts only those that the plan lists; the others are paired by name. */
  sameName?: true;
  rules: number;
  /** Columns that lose information, with the author's reason. */
  lossy: { column: string; why: string }[];
};

export type ReportRehearsal = {
  number: number;
  endedAt: string;
  rows: number;
  verdict: Verdict;
  tookMs: number;
};

export type ReportSignature = {
  by: Person;
  onBehalfOf?: Person;
  role: string;
  meaning: Meaning;
  verdict: SignedVerdict;
  reason?: string;
  authentication: Authentication;
  at: string;
  /** Why it no longer counts. */
  void?: string;
};

export type ReportApproval = {
  no: string;
  gate: string;
  state: GateApproval['state'];
  policy: string;
  preset?: Preset;
  /** What was signed: SHA-256 of the plan or of the risk. */
  record: string;
  signatures: ReportSignature[];
};

export type ReportAccount = RowCounts & { balanced: boolean };

export type ReportTable = { name: string; at: string; verdict: Verdict; checks: ReportCheck[] };

export type ReportRisk = {
  finding: string;
  table?: string;
  evidence: string;
  approval: string;
  at: string;
  signedBy: Person[];
};

/** One attempt of the cut-over. */
export type ReportCutover = {
  attempt: number;
  calledAt: string;
  by: string;
  frozenAt?: string;
  flippedAt?: string;
  endedAt?: string;
  /** From the freeze to the end of smoke, or to the source being back. */
  downtimeMs?: number;
  backedOut?: string;
};

export type ReportPhase = {
  phase: Phase;
  startedAt: string;
  endedAt?: string;
  plannedMs: number;
  /** By the hours of the phase; absent where it counts around the clock. */
  dueAt?: string;
  /** Without the time it was paused; up to the report's instant where it still runs. */
  tookMs: number;
  pausedMs: number;
  late: boolean;
};

/** What a person did. */
export type ReportAction = {
  at: string;
  kind: string;
  by: string;
  /** The table or finding it was done about. */
  about?: string;
  reason?: string;
};

/** A ticket of the run: a requirement, something that was found, or one that somebody has linked. */
export type ReportIssue = {
  /** Absent as long as it could not be opened; `state` says why then. */
  ticket?: string;
  kind: IssueKind | 'linked';
  /** The requirement, the finding or the phase. */
  about: string;
  /** Whether the run still has it. */
  open: boolean;
  title: string;
  state: string;
};

export type MigrationReport = {
  v: 1;
  no: string;
  title: string;
  customer: string;
  site: string;
  author: Person;
  /** `interim` as long as the run has not ended. */
  state: 'interim' | Outcome;
  /** The end of the run, or the instant the interim report was made. */
  asOf: string;
  /** Why it was aborted or rolled back. */
  reason?: string;
  cleanUp?: CleanUp;
  sourceFiles?: SourceFile[];
  /** `tables` is empty until the load is verified. */
  replaces?: { no: string; tables: ReplacedRows[] };
  requirements: ReportRequirement[];
  plans: ReportPlan[];
  mapping: ReportMapping[];
  scope?: ReportScope;
  /** Absent if the source was not profiled, and in reports of earlier releases. */
  profile?: (TableProfile & { table: string })[];
  rehearsals: ReportRehearsal[];
  approvals: ReportApproval[];
  ledger: { tables: (ReportAccount & { name: string })[]; total: ReportAccount };
  verification: {
    tables: ReportTable[];
    invariants: ReportCheck[];
    /** Of source and target in full, by table. */
    comparison?: ReportCheck[];
    constraints?: ReportCheck[];
    /** Of sequences, large objects and the application's privileges. */
    objects?: ReportCheck[];
    smoke: ReportCheck[];
  };
  /** The plan's business totals, as last measured on the load. */
  totals?: (ReportTotal & { at: string })[];
  reconciliation?: Reconciliation;
  quarantine: (HeldRows & { table: string })[];
  /** Absent in reports from before rules were counted in them. */
  rules?: TableRuleCount[];
  risks: ReportRisk[];
  cutovers: ReportCutover[];
  /** Absent where the new system was never in service. */
  laterWrites?: LaterWrites[];
  phases: ReportPhase[];
  deeds: ReportAction[];
  issues: ReportIssue[];
};
