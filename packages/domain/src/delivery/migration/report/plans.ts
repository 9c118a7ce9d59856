/** A run's plan versions, mappings and lossy columns. */

import { iso } from '../../../time/iso.ts';
import type { ColumnPlan, Plan, TablePlan } from '../plan/rules.ts';
import type { ReportMapping, ReportPlan } from './rules.ts';
import { isKind, type RunEvent } from './trail.ts';

export type PlanInForce = { plan: Plan; hash: string; version: number; since: number };

const columnsOf = ({ columns, splits = [] }: TablePlan): (ColumnPlan & { table: string })[] => [
  ...columns.map((column) => ({ ...column, table: '' })),
  ...splits.flatMap(({ into, columns: parts }) => parts.map((column) => ({ ...column, table: `${into}.` }))),
];

const rulesOf = (table: TablePlan): number =>
  (table.rules?.length ?? 0) + columnsOf(table).reduce((sum, { rules = [] }) => sum + rules.length, 0);

export const mappingOf = ({ tables }: Plan): ReportMapping[] =>
  tables.map((table) => ({
    name: table.name,
    from: table.from,
    to: [table.to, ...(table.splits ?? []).map(({ into }) => into)],
    columns: columnsOf(table).length,
    ...(table.otherColumns && { sameName: true }),
    rules: rulesOf(table),
    lossy: columnsOf(table).flatMap(({ table: of, to, lossy }) =>
      lossy === undefined ? [] : [{ column: `${of}${to}`, why: lossy }],
    ),
  }));

const sum = (plan: Plan, of: (table: TablePlan) => number): number =>
  plan.tables.reduce((total, table) => total + of(table), 0);

/** The initial plan and each replacement, according to the audit trail. */
export const plansInForce = (events: readonly RunEvent[], plans: ReadonlyMap<string, Plan>): PlanInForce[] =>
  events.filter(isKind('opened', 'plan-edited')).map(({ at, text, number }) => {
    const hash = text('planHash') ?? text('new') ?? '';
    const plan = plans.get(hash);
    if (!plan) throw new Error(`the plan ${hash} is not there`);
    return { plan, hash, version: number('planVersion') ?? number('version') ?? 1, since: at };
  });

export const reportPlans = (events: readonly RunEvent[], inForce: readonly PlanInForce[]): ReportPlan[] =>
  inForce.map(({ plan, hash, version, since }) => {
    const told = events.find(({ at, kind }) => at === since && (kind === 'opened' || kind === 'plan-edited'));
    return {
      version,
      hash,
      at: iso(since),
      by: told?.by ?? '',
      ...(told?.reason === undefined ? {} : { reason: told.reason }),
      tables: plan.tables.length,
      columns: sum(plan, (table) => columnsOf(table).length),
      rules: sum(plan, rulesOf),
      invariants: plan.verify.invariants?.length ?? 0,
    };
  });
