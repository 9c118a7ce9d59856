/**
 * Jobs that a worker runs for API requests, since only workers reach the databases. Requests and results are
 * stored encrypted. Workflows carry only the job's ID, so that no row or column name enters a history.
 */

import type { LaterWriteState } from '../back/rules.ts';
import type { PlanFacts } from '../check/rules.ts';
import type { Coverage } from '../coverage/rules.ts';
import type { Plan, Source, Target, TextSettings } from '../plan/rules.ts';
import type { Measured } from '../report/rules.ts';
import type { HeldRowState, Rejection } from '../row/rules.ts';
import type { SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import type { DraftedTarget, Selection } from '../target/rules.ts';
import type { CheckResult } from '../verdict/rules.ts';

/** Identifies a quarantined row by plan table, chunk and position. */
export type HeldRowName = { table: string; chunk: number; ordinal: number };

/** Where a person finds a row of an exported file. */
export type SheetPlace = { sheet: string; row: number };

export type HeldRow = HeldRowName & {
  place?: SheetPlace;
  /** As far as it could be decoded, by the source's columns; `hex`: bytes that could not. */
  decoded: Record<string, string | null | { hex: string }>;
  /** The bytes as the source sent them. */
  rawHex: string;
  reasons: Rejection[];
  state: HeldRowState;
  settled?: { by: string; why: string; at: string };
};

export type HeldRowQuery = {
  table?: string;
  rule?: string;
  state?: HeldRowState;
  after?: HeldRowName;
  limit: number;
};

/** `settled`: somebody has fixed or waived it before; `unknown`: there is no such row. */
export type HeldRowFixed =
  { kind: 'fixed' | 'settled' | 'unknown' } | { kind: 'still-rejected'; rejections: Rejection[] };
export type HeldRowWaived = HeldRowName & { kind: 'waived' | 'settled' | 'unknown' };

/** A post-cutover write in the new system and its replication outcome. */
export type LaterWrite = {
  /** As the plan names it. */
  table: string;
  /**
   * By new-system column; empty for a TRUNCATE. For a keyless table it holds all values: each write is then a
   * separate entry, in order, and an update is two.
   */
  key: Record<string, string | null>;
  state: LaterWriteState;
  /** Why the old system did not take it. */
  reasons: Rejection[];
  /** ISO 8601. */
  notedAt: string;
  /** As the new system has it now; null: it was deleted there. */
  row: Record<string, string | null> | null;
};

/** `key`: values of the key's columns, in their order. */
export type LaterWriteName = { table: string; key: string[] };

export type LaterWriteQuery = {
  table?: string;
  /** Defaults to the unreplicated states, `held` and `listed`. */
  state?: LaterWriteState;
  after?: LaterWriteName;
  limit: number;
};

type Run = { no: string; planHash: string };
type Settling = { by: string; why: string };

/** Request and result types of each kind of job. */
export type Jobs = {
  /** `asTarget` adds `existingKeys` to the tables that are not empty. */
  'introspect': {
    asks: { database: Source | Target; asTarget?: true };
    answers: SchemaInfo & { views?: TableInfo[]; suggested?: TextSettings };
  };
  'draft-target': { asks: { source: Source; target: Target } & Selection; answers: DraftedTarget };
  /** The first rows of a source table, with long values shortened. */
  'sample-rows': {
    asks: { source: Source; table: string };
    answers: { columns: string[]; rows: (string | null)[][] };
  };
  /** What the first rows of one of the plan's entries would become. */
  'preview-rows': {
    asks: { plan: Plan; table: string };
    answers: {
      columns: string[];
      rows: (string | null)[][];
      /** How many source rows were tried, and how many of them would be quarantined or stop the run. */
      tried: number;
      faulty: number;
      /** The first few of those. */
      rejected: { place?: SheetPlace; reasons: Rejection[] }[];
    };
  };
  /** Everything that the check of a plan needs to know of both databases. */
  'inspect-plan': {
    asks: { plan: Plan };
    answers: { source: SchemaInfo; target: SchemaInfo; facts: PlanFacts };
  };
  /** `load`: `load`, or `rehearsal-1`. */
  'list-held': { asks: Run & { load: string; query: HeldRowQuery }; answers: { rows: HeldRow[] } };
  'fix-held': {
    asks: Run & Settling & { row: HeldRowName; values: Record<string, string | null> };
    answers: HeldRowFixed;
  };
  /** Retries rows with their original values, after the cause was fixed elsewhere. */
  'retry-held': {
    asks: Run & Settling & { rows: HeldRowName[] };
    answers: { rows: (HeldRowName & HeldRowFixed)[] };
  };
  /** `approval`: number of the one that allows it. */
  'waive-held': {
    asks: Run & Settling & { rows: HeldRowName[]; approval: string };
    answers: { rows: HeldRowWaived[] };
  };
  /** `next`: pagination cursor, if there are more. */
  'list-later-writes': {
    asks: Run & { query: LaterWriteQuery };
    answers: { writes: LaterWrite[]; next?: LaterWriteName };
  };
  /** Re-measures the report's row-level claims. `table` is absent for invariants. */
  'prove': {
    /**
     * `inService`: the new system is in production; `ended`: its writes are no longer captured. `deep`: also
     * compares every source row with the target.
     */
    asks: Run & { inService?: { ended: boolean }; deep?: boolean };
    answers: { results: (CheckResult & { table?: string })[]; measured: Measured[]; coverage?: Coverage };
  };
};
export type JobKind = keyof Jobs;

export type JobQuestion = { [K in JobKind]: { kind: K; asks: Jobs[K]['asks'] } }[JobKind];

/** All that a workflow knows of a job. */
export type JobRef = { tenant: string; id: string; kind: JobKind };
