/** Accounts for the rows and amounts of a load, for its checks and its reconciliation. */

import { sourceSql } from '@perennial/connectors/database/accounting/source';
import { isColumnTotal } from '@perennial/domain/migration/plan/rules';
import { isFileSource } from '@perennial/domain/migration/plan/source-kind';
import { judgeAccounting } from '@perennial/domain/migration/reconciliation/checks';
import { combineParts } from '@perennial/domain/migration/reconciliation/parts';
import { proposeTotals } from '@perennial/domain/migration/reconciliation/propose';
import type { Measured } from '@perennial/domain/migration/report/rules';
import type { CheckResult } from '@perennial/domain/migration/verdict/rules';
import { accountsOf } from '../counts-of.ts';
import { expandRun } from '../expand-run.ts';
import { querySource } from '../query-sides.ts';
import type { OpenRun } from '../run-context.ts';
import { sumsWritten } from './column-total.ts';
import type { AccountedRun } from './context.ts';
import { amountsLeftOut } from './left-out.ts';
import { accountRows } from './rows.ts';
import { measureTotals } from './totals.ts';
import { valueChanges } from './value-changes.ts';

const contextOf = async (opened: OpenRun): Promise<AccountedRun> => {
  const run = opened.namesOnly ? await expandRun({ ...opened, namesOnly: undefined }) : opened;
  const { plan } = run;
  const source = await run.sourceInfo();
  const counts = new Map((await accountsOf(run)).map((one) => [one.name, one]));
  const schema = isFileSource(plan.source) ? undefined : plan.source.schema;
  return {
    run,
    plan,
    source,
    sql: sourceSql(run.source, querySource(run), source.engine, schema),
    ledger: (entry) => counts.get(entry) ?? { read: 0, written: 0, quarantined: 0, merged: 0 },
  };
};

/** `frozen`: inside the freeze, after the row counts were verified. */
export const accountLoad = async (
  opened: OpenRun,
  { load, frozen = false }: { load: string; frozen?: boolean },
): Promise<{ checks: CheckResult[]; measured: Measured[] }> => {
  const context = await contextOf(opened);
  const { run, plan, source } = context;
  const mayDrift = !frozen && !plan.loadOnly && run.source.freezing !== undefined;
  // A proof reports pending changes as differences.
  const isSourceLive = mayDrift && !run.proving;
  const rows = await accountRows(context, frozen);
  const counted = { ...context, rows, mayDrift };
  const values = await valueChanges(context);
  // Columns that were mapped after the draft get their totals too.
  const { totals: wanted, untotalled: computed } =
    plan.version < 3
      ? { totals: plan.verify.totals ?? [], untotalled: [] }
      : proposeTotals(plan, source, await run.targetInfo());
  const totals = await measureTotals(counted, wanted);
  const { checks, limits } = judgeAccounting(plan, {
    rows,
    values,
    totals,
    source,
    isSourceLive,
    readsAsBefore: run.readsAsBefore,
  });
  // An earlier plan's account may lack the privilege to read a column that it excludes.
  const leftOut = plan.version < 3 ? [] : await amountsLeftOut(counted);
  const untotalled = await sumsWritten(counted, computed);
  const head = { load, table: '', at: Date.now(), checks: [] };
  return {
    checks,
    measured: [
      { ...head, part: 'totals', totals: combineParts(totals, rows) },
      {
        ...head,
        part: 'accounting',
        accounting: { rows, values, untotalled, leftOut, limits, isSourceLive },
      },
    ],
  };
};

/**
 * For a proof after the cutover. Only the plan's totals in SQL are measured again: the rest was counted in a frozen source,
 * which may be in use again since.
 */
export const remeasureSqlTotals = async (run: OpenRun, load: string): ReturnType<typeof accountLoad> => {
  const context = { ...(await contextOf(run)), rows: [], mayDrift: false };
  const totals = await measureTotals(
    context,
    (run.plan.verify.totals ?? []).filter((total) => !isColumnTotal(total)),
  );
  const { checks } = judgeAccounting(run.plan, { ...context, values: [], totals, isSourceLive: false });
  const results = totals.map(({ result }) => result);
  return {
    checks,
    measured: [{ load, part: 'totals', table: '', at: Date.now(), checks: [], totals: results }],
  };
};
