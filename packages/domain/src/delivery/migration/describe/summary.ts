/** The dry-run summary that `perennial migrate plan` prints. */

import { tableOf } from '../check/find.ts';
import { keyColumnsOf, upsertKeyOf } from '../check/keys.ts';
import { orderOf } from '../check/order.ts';
import type { Finding, FindingLevel } from '../check/rules.ts';
import { modeOf } from '../plan/keyless.ts';
import type { ColumnPlan, Plan, Rule, TablePlan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { type Downtime, downtimeOf } from './downtime.ts';
import { type Copied, loadMs, type Pace, paceOf } from './estimate.ts';

export type TableSummary = {
  name: string;
  from: string;
  /** The target's tables: its own, then those it is split into. */
  to: string[];
  mode: 'copy' | 'upsert';
  /** Chunking key. Empty: by physical row position, or as one chunk. */
  key: string[];
  upsertKey: string[];
  /** The source's estimate, before `where`; absent where it has none. */
  rows?: number;
  bytes?: number;
  /** Absent if `rows` is. */
  estimateMs?: number;
  /** `table.column` of the target, and why information may be lost there. */
  lossy: { column: string; why: string }[];
  /** Each rule with the target columns that use it; none for a row-level rule. */
  rules: { id: string; action: Rule['action']; columns: string[] }[];
  findings: Record<FindingLevel, number>;
};

export type PlanSummary = {
  tables: TableSummary[];
  waves: string[][];
  /** The first foreign key cycle, if any. */
  cycle?: string[];
  /** Load and verification of all tables; those without an estimate are not in it. */
  totalMs: number;
  /** Tables without an estimate, which `totalMs` omits. */
  unknown: string[];
  /** Absent where the plan has no cut-over. */
  downtime?: Downtime;
  findings: Record<FindingLevel, number>;
};

type Written = { table: string; columns: readonly ColumnPlan[] };

const writtenBy = (plan: TablePlan): Written[] => [
  { table: plan.to, columns: plan.columns },
  ...(plan.splits ?? []).map((split) => ({ table: split.into, columns: split.columns })),
];

const rulesOf = (plan: TablePlan): TableSummary['rules'] => {
  const found = new Map<string, TableSummary['rules'][number]>();
  const note = (rule: Rule, column?: string) => {
    const known = found.get(rule.id) ?? { id: rule.id, action: rule.action, columns: [] };
    found.set(rule.id, {
      ...known,
      columns: column === undefined ? known.columns : [...known.columns, column],
    });
  };
  for (const { table, columns } of writtenBy(plan))
    for (const column of columns) for (const rule of column.rules ?? []) note(rule, `${table}.${column.to}`);
  for (const rule of plan.rules ?? []) note(rule);
  return [...found.values()];
};

const count = (findings: readonly Finding[]): Record<FindingLevel, number> => ({
  error: findings.filter((one) => one.level === 'error').length,
  warning: findings.filter((one) => one.level === 'warning').length,
  info: findings.filter((one) => one.level === 'info').length,
});

type Known = { source: SchemaInfo; target: SchemaInfo; findings: readonly Finding[]; pace: Pace };

const summaryOf = (
  plan: TablePlan,
  path: string,
  { source, target, findings, pace }: Known,
): TableSummary => {
  const from = tableOf(source, plan.from);
  const to = tableOf(target, plan.to);
  const rows = from && from.rows >= 0 ? from.rows : undefined;
  const mode = modeOf(plan);
  return {
    name: plan.name,
    from: plan.from,
    to: writtenBy(plan).map((one) => one.table),
    mode,
    key: from ? [...keyColumnsOf(plan, from)] : [],
    upsertKey: to ? [...upsertKeyOf(plan, to)] : [],
    ...(rows === undefined ? {} : { rows, estimateMs: loadMs(rows, mode, pace) }),
    ...(from?.bytes === undefined ? {} : { bytes: from.bytes }),
    lossy: writtenBy(plan).flatMap(({ table, columns }) =>
      columns.flatMap(({ to: column, lossy }) =>
        lossy === undefined ? [] : [{ column: `${table}.${column}`, why: lossy }],
      ),
    ),
    rules: rulesOf(plan),
    findings: count(findings.filter((one) => one.path === path || one.path.startsWith(`${path}/`))),
  };
};

/** `findings` come from `checkPlan` on the same plan and schemas, and `copied` from `copiedBefore`. */
export const planSummary = (
  plan: Plan,
  source: SchemaInfo,
  target: SchemaInfo,
  findings: readonly Finding[],
  copied?: Copied,
): PlanSummary => {
  const known = { source, target, findings, pace: paceOf(plan, copied) };
  const downtime = downtimeOf(plan, source, copied);
  const tables = plan.tables.map((table, i) => summaryOf(table, `/tables/${i}`, known));
  return {
    tables,
    ...orderOf(plan, target),
    totalMs: tables.reduce((sum, table) => sum + (table.estimateMs ?? 0), 0),
    unknown: tables.filter((table) => table.estimateMs === undefined).map((table) => table.name),
    ...(downtime === undefined ? {} : { downtime }),
    findings: count(findings),
  };
};
