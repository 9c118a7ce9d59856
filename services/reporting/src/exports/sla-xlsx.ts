import { reportInput } from '@perennial/domain/contracts/attainment/schema';
import { printCheckpoint } from '@perennial/domain/platform/audit/printed-checkpoint';
import type { Scope } from '@perennial/domain/scope/rules';
import { langParameter } from '@perennial/feature-kit/report/report-file';
import { xlsxOf, xlsxType } from '@perennial/feature-kit/report/tables';
import type { Store } from '@perennial/features/store';
import { readQuery } from '@perennial/service-kit/body';
import type { Handler } from 'hono';
import { loadSlaReport } from '../sla/load-report.ts';
import { slaSheets } from './sla-sheets.ts';

export type ExportDeps = {
  store: Store;
  now: () => number;
};

const query = reportInput.extend({ lang: langParameter });

/**
 * GET /exports/sla.xlsx?contract=&period=2026-Q1[&lang=en]: the numbers of `sla.report` as an Excel file. Times are wall
 * times in the contract's zone.
 */
export const slaXlsx =
  ({ store, now }: ExportDeps): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { lang, ...input } = readQuery(c, query);
    const report = await loadSlaReport(store, c.var.scope, input, now());
    const seal = await store.seals.checkpoint(c.var.scope.tenant);
    const checkpoint = seal === undefined ? undefined : printCheckpoint(seal);
    const file = await xlsxOf(slaSheets(report, lang, checkpoint));
    const { rows, breaches, credits, entitlements } = report;
    await store.exports.note(c.var.scope, {
      what: 'sla-report',
      format: 'xlsx',
      of: input.contract,
      period: input.period,
      rows: [rows, breaches, credits, entitlements].reduce((sum, table) => sum + table.length, 0),
      customer: report.contract.customer,
    });
    return c.body(file, 200, {
      'Content-Type': xlsxType,
      'Content-Disposition': `attachment; filename="sla-${input.contract}-${input.period}.xlsx"`,
      'Cache-Control': 'no-store',
    });
  };
