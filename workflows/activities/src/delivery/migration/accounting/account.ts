/** Accounts for the rows and amounts of a load, for its checks and its reconciliation. */

import { sourceSql } from '@perennial/connectors/database/accounting/source';
import { viewDefinitions } from '@perennial/connectors/database/accounting/views';
import { tableOf } from '@perennial/domain/delivery/migration/check/find';
import { tablesRead } from '@perennial/domain/delivery/migration/check/reads';
import { isColumnTotal, type Total } from '@perennial/domain/delivery/migration/plan/rules';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { tablesOfQuery } from '@perennial/domain/delivery/migration/query/tables';
import { isWholeCopy } from '@perennial/domain/delivery/migration/reconciliation/amount-columns';
import { judgeAccounting, judgeTotals } from '@perennial/domain/delivery/migration/reconciliation/checks';
import { combineParts } from '@perennial/domain/delivery/migration/reconciliation/parts';
import { proposeTotals } from '@perennial/domain/delivery/migration/reconciliation/propose';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { accountsOf } from '../counts-of.ts';
import { expandRun } from '../expand-run.ts';
import { tablePlanOf } from '../open-table.ts';
import { querySource } from '../query-sides.ts';
import type { OpenRun } from '../run-context.ts';
import { sumsWritten } from './column-total.ts';
import type { AccountedRun } from './context.ts';
import { amountsLeftOut } from './left-out.ts';
import { accountLookups } from './lookups.ts';
import { accountRows } from './rows.ts';
import { measureTotals } from './totals.ts';
import { valueChanges } from './value-changes.ts';

const contextOf = async (opened: OpenRun): Promise<AccountedRun> => {
  const run = opened.namesOnly ? await expandRun({ ...opened, namesOnly: undefined }) : opened;
  const { plan } = run;
  const source = await run.sourceInfo();
  const counts = new Map((await accountsOf(run)).map((one) => [one.name, one]));
  const schema = isFileSource(plan.source) ? undefined : plan.source.schema;
  const sql = sourceSql(run.source, querySource(run), source.engine, schema);
  const read = [
    ...plan.tables.flatMap((entry) => [...tablesRead(entry)]).flatMap((name) => tableOf(source, name) ?? []),
    ...(plan.queries ?? []).flatMap((query) => tablesOfQuery(query, source)),
  ];
  return {
    run,
    plan,
    source,
    sql,
    views: await viewDefinitions(sql, source, read),
    ledger: (entry) => counts.get(entry) ?? { read: 0, written: 0, quarantined: 0, merged: 0 },
  };
};

const maxRowsSummedInFreeze = 250_000;

/**
 * Each total scans its table on both sides while users wait. A large table that is copied as it is has had its total
 * before the go/no-go, and counts and checksums confirm the rows that changed since.
 */
const isWorthFreezing =
  (context: AccountedRun) =>
  (total: Total): boolean => {
    if (!isColumnTotal(total) || context.plan.verify.level === 'L0') return true;
    const entry = tablePlanOf(context.plan, total.target.table);
    return context.ledger(entry.name).read <= maxRowsSummedInFreeze || !isWholeCopy(context, entry);
  };

/** `frozen`: inside the freeze, after the row counts were verified. */
export const accountLoad = async (
  opened: OpenRun,
  { load, frozen = false }: { load: string; frozen?: boolean },
): Promise<{ checks: CheckResult[]; measured: Measured[] }> => {
  const context = await contextOf(opened);
  const { run, plan } = context;
  const mayDrift = !frozen && !plan.loadOnly && run.source.freezing !== undefined;
  // A proof reports pending changes as differences.
  const isSourceLive = mayDrift && !run.proving;
  const lookups = await accountLookups(context);
  const rows = await accountRows(context, lookups, frozen);
  const counted = { ...context, rows, lookups, mayDrift };
  const values = await valueChanges(context);
  const mapping = { ...context, target: await run.targetInfo() };
  // Columns that were mapped after the draft get their totals too.
  const wanted = plan.version < 3 ? (plan.verify.totals ?? []) : proposeTotals(mapping);
  // A breakdown reads whole tables, which would lengthen a freeze.
  const totals = await measureTotals(
    counted,
    frozen ? wanted.filter(isWorthFreezing(context)) : wanted,
    plan.loadOnly === true,
  );
  // An earlier plan's account may lack the privilege to read a column that it excludes.
  const leftOut = plan.version < 3 ? [] : await amountsLeftOut(counted);
  const { checks, limits, amounts, unmeasured } = judgeAccounting({
    ...mapping,
    rows,
    values,
    totals,
    leftOut,
    isSourceLive,
    readsAsBefore: run.readsAsBefore,
    isEarlierRun: await run.isEarlierRun(),
  });
  const computed = plan.version < 3 ? [] : unmeasured;
  const untotalled = await sumsWritten(
    counted,
    computed.map(({ entry, mapping: { to } }) => ({ table: entry.name, column: to })),
  );
  const head = { load, table: '', at: Date.now(), checks: [] };
  return {
    checks,
    measured: [
      { ...head, part: 'totals', totals: combineParts(totals, rows) },
      {
        ...head,
        part: 'accounting',
        accounting: { rows, values, untotalled, leftOut, amounts, limits, isSourceLive },
      },
    ],
  };
};

/**
 * For a proof after the cutover. Only the plan's totals in SQL are measured again: the rest was counted in a frozen source,
 * which may be in use again since.
 */
export const remeasureSqlTotals = async (run: OpenRun, load: string): ReturnType<typeof accountLoad> => {
  const context = { ...(await contextOf(run)), rows: [], lookups: () => undefined, mayDrift: false };
  const totals = await measureTotals(
    context,
    (run.plan.verify.totals ?? []).filter((total) => !isColumnTotal(total)),
  );
  const { checks } = judgeTotals({ plan: run.plan, totals, isSourceLive: false });
  const results = totals.map(({ result }) => result);
  return {
    checks,
    measured: [{ load, part: 'totals', table: '', at: Date.now(), checks: [], totals: results }],
  };
};
