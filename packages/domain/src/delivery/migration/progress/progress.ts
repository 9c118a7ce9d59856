/**
 * A run's progress for the console and `watch`. Row counts are exact; rates and remaining time are estimates.
 */

import type { CalendarLookup } from '../../../contracts/calendar/hours.ts';
import { type PhaseProgressOf, phaseProgress } from '../../../platform/flow/phase-progress.ts';
import type { Phase } from '../plan/rules.ts';
import { showsRehearsal } from '../run/load/rules.ts';
import type { HoldUp, MigrationRecord, RowCounts, TableRun } from '../run/rules.ts';
import { type Verdict, verdictOf } from '../verdict/rules.ts';

export type Share = RowCounts & {
  /** Estimate of the source; null: not known. */
  rows: number | null;
  /** Part that was read, 0 to 1, cut off to three digits; 1 only where all is copied. Null: not known. */
  done: number | null;
  /** Rows per second; 0 where nothing moves. */
  rate: number;
  /** Remaining time at the current rate; null if unknown. */
  leftMs: number | null;
};

export type TableProgress = Share & Pick<TableRun, 'name' | 'wave' | 'state'> & { verdict: Verdict | null };

export type Progress = Pick<
  MigrationRecord,
  | 'no'
  | 'title'
  | 'state'
  | 'phase'
  | 'blockers'
  | 'outcome'
  | 'throttle'
  | 'cutover'
  | 'delta'
  | 'reverse'
  | 'rev'
  | 'seq'
> & {
  /** The counts and verdicts are those of a rehearsal, not of the target. */
  rehearsal?: true;
  total: Share;
  tables: TableProgress[];
  phases: PhaseProgressOf<Phase>[];
  /** Overall verdict; null while a table is unverified and none has failed. */
  verdict: Verdict | null;
  /** Approvals that are waited for. */
  waitingFor: string[];
  heldUp: HoldUp[];
};

const copied: ReadonlySet<TableRun['state']> = new Set(['copied', 'verified', 'sealed']);

/** Never 1 before all is copied: estimates may be too low. */
const doneOf = (read: number, rows: number | null, complete: boolean): number | null => {
  if (complete) return 1;
  if (rows === null) return null;
  return rows === 0 ? 0 : Math.min(0.999, Math.floor((read * 1_000) / rows) / 1_000);
};

const leftOf = (read: number, rows: number | null, rate: number): number | null =>
  rows === null || rate <= 0 ? null : Math.round((Math.max(0, rows - read) * 1_000) / rate);

const tableOf = (table: TableRun, moving: boolean): TableProgress => {
  const { name, wave, state, read, written, quarantined, merged, verdict = null } = table;
  const complete = copied.has(state);
  // Prefer the actual count to the estimate.
  const rows = complete ? read : table.rows < 0 ? null : Math.max(table.rows, read);
  const rate = moving && state === 'copying' ? table.rate : 0;
  const counts = { read, written, quarantined, merged };
  const leftMs = complete ? 0 : leftOf(read, rows, rate);
  return { name, wave, state, verdict, ...counts, rows, done: doneOf(read, rows, complete), rate, leftMs };
};

const sum = (tables: readonly TableProgress[], key: keyof RowCounts | 'rate'): number =>
  tables.reduce((all, table) => all + table[key], 0);

const totalOf = (tables: readonly TableProgress[]): Share => {
  const read = sum(tables, 'read');
  const known = tables.length > 0 && tables.every(({ rows }) => rows !== null);
  const rows = known ? tables.reduce((all, table) => all + (table.rows ?? 0), 0) : null;
  const rate = sum(tables, 'rate');
  const complete = tables.length > 0 && tables.every(({ done }) => done === 1);
  return {
    read,
    written: sum(tables, 'written'),
    quarantined: sum(tables, 'quarantined'),
    merged: sum(tables, 'merged'),
    rows,
    done: doneOf(read, rows, complete),
    rate,
    leftMs: complete ? 0 : leftOf(read, rows, rate),
  };
};

const verdictOfTables = (tables: readonly TableProgress[]): Verdict | null => {
  const judged = tables.flatMap(({ verdict }) => (verdict === null ? [] : [verdict]));
  // One that failed is known to have failed, whatever the others will say.
  if (judged.includes('failed')) return 'failed';
  if (judged.length < tables.length || tables.length === 0) return null;
  return verdictOf(judged.map((verdict) => ({ level: 'L0', id: 'table', verdict, evidence: '' })));
};

/** `calendars` resolves the calendars that the phases refer to. */
export const progressOf = (
  record: MigrationRecord,
  now: number,
  calendars?: CalendarLookup,
  heldUp: HoldUp[] = [],
): Progress => {
  const { no, title, state, phase, blockers, outcome, throttle, cutover, delta, reverse, rev, seq } = record;
  const tables = record.tables.map((table) => tableOf(table, state === 'running' || state === 'blocked'));
  return {
    no,
    title,
    state,
    phase,
    blockers,
    rev,
    seq,
    ...(outcome === undefined ? {} : { outcome }),
    ...(throttle === undefined ? {} : { throttle }),
    ...(cutover === undefined ? {} : { cutover }),
    ...(delta === undefined ? {} : { delta }),
    ...(reverse === undefined ? {} : { reverse }),
    ...(showsRehearsal(record) && { rehearsal: true }),
    total: totalOf(tables),
    tables,
    phases: record.phases.map((run) => phaseProgress(run, record.pausedAt, now, calendars)),
    verdict: verdictOfTables(tables),
    waitingFor: record.approvals.flatMap((one) => (one.state === 'pending' ? [one.no] : [])),
    heldUp,
  };
};
