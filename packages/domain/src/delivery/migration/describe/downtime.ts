/** Estimates cutover downtime and checks it against the plan's freeze limit. */

import { msg } from '@perennial/messages/message';
import { tableOf, warning } from '../check/find.ts';
import type { Finding } from '../check/rules.ts';
import { isReadAgain, methodOf } from '../plan/delta-method.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';
import { termsOf } from '../run/terms/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { type Copied, type Pace, paceOf } from './estimate.ts';

export type Downtime = {
  ms: number;
  /** Tables re-read in full during the freeze, slowest first. */
  readAgain: string[];
  /** Tables without a row estimate, whose time is not included. */
  unknown: string[];
};

/** Fixed cost of the freeze, barrier, final sync, sequences, triggers and switchover. */
const stepsMs = 5_000;
/** Per-table overhead: connections, schema and ledger. */
const tableMs = 50;
/** A query of the new system over few rows. */
const queryMs = 100;

const rowsMs = (rows: number, perSecond: number): number => (rows / perSecond) * 1_000;

const tableTime = (plan: Plan, table: TablePlan, source: SchemaInfo, rows: number, pace: Pace): number => {
  // Counts both sides and scans the target's `xmin` values.
  const counted = tableMs + rowsMs(rows, pace.count) * 3;
  if (!isReadAgain(plan, table, source)) return counted;
  // Finding deleted rows takes a second pass over all keys.
  const times = methodOf(plan, table, source) === 'updatedAt' ? 2 : 1;
  return counted + times * rowsMs(rows, pace.copy);
};

/** Undefined where the plan has no cut-over. */
export const downtimeOf = (plan: Plan, source: SchemaInfo, copied?: Copied): Downtime | undefined => {
  if (!plan.cutover) return undefined;
  // The source is frozen, so the throttle does not apply.
  const pace = paceOf({ verify: plan.verify }, copied);
  const tables = plan.tables.map((table) => {
    const rows = tableOf(source, table.from)?.rows ?? -1;
    const ms = rows < 0 ? 0 : tableTime(plan, table, source, rows, pace);
    return { name: table.name, rows, ms, again: isReadAgain(plan, table, source) };
  });
  const all = tables.reduce((sum, { rows }) => sum + Math.max(0, rows), 0);
  const { invariants = [] } = plan.verify;
  const queries = invariants.length + (plan.cutover.smoke?.length ?? 0);
  const ms =
    stepsMs +
    queries * queryMs +
    // Some join a few tables row by row, most look at one.
    invariants.length * rowsMs(all, pace.count / 4) +
    tables.reduce((sum, one) => sum + one.ms, 0);
  return {
    ms: Math.ceil(ms),
    readAgain: tables
      .filter(({ again, rows }) => again && rows > 0)
      .sort((a, b) => b.ms - a.ms)
      .map(({ name }) => name),
    unknown: tables.filter(({ rows }) => rows < 0).map(({ name }) => name),
  };
};

const inWords = (ms: number): string =>
  ms < 120_000 ? `${Math.ceil(ms / 1_000)} s` : `${Math.ceil(ms / 60_000)} min`;

/** Maximum tables listed in a remedy. */
const named = 3;

export const downtimeFindings = (plan: Plan, source: SchemaInfo, copied?: Copied): Finding[] => {
  const downtime = downtimeOf(plan, source, copied);
  const { freezeMs } = termsOf(plan);
  if (downtime === undefined || downtime.ms <= freezeMs) return [];
  const [longest] = downtime.readAgain;
  const tables = downtime.readAgain.slice(0, named).join(', ');
  return [
    warning(
      '/cutover/freezeMs',
      'downtime',
      msg('gates.downtime', { estimate: inWords(downtime.ms), freeze: inWords(freezeMs) }),
      longest === undefined ? msg('remedy.longerFreeze') : msg('remedy.fewerRereads', { tables }),
    ),
  ];
};
