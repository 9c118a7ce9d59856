import { noticeLines } from '@perennial/compose/correction';
import { reportInput } from '@perennial/domain/contracts/attainment/schema';
import { metricIds } from '@perennial/domain/contracts/metrics/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { langParameter, sendBytes } from '@perennial/feature-kit/report/report-file';
import { csvOf, xlsxOf, xlsxType } from '@perennial/feature-kit/report/tables';
import { loadQuarterly, quarterlyStanding } from '@perennial/features/contracts/report/quarterly/load';
import type { Store } from '@perennial/features/store';
import { type Formatter, formatter } from '@perennial/report-layout/quarterly-report/format';
import { readQuery } from '@perennial/service-kit/body';
import type { StoredQuarterlyReport } from '@perennial/store/contracts/quarterly-report/port';
import type { Handler } from 'hono';
import { z } from 'zod';
import { quarterlySheets } from '../quarterly-report/sheets.ts';
import { evidenceTable } from '../quarterly-report/table.ts';

export const dataFormats = ['xlsx', 'csv'] as const;
type DataFormat = (typeof dataFormats)[number];

const types: Record<DataFormat, string> = { xlsx: xlsxType, csv: 'text/csv; charset=utf-8' };

const query = reportInput.extend({
  lang: langParameter,
  /** The records of this one alone. */
  figure: z.enum(metricIds).optional(),
});
type Asked = z.infer<typeof query>;

type Made = { bytes: Uint8Array<ArrayBuffer>; rows: number };

/** `rows`: without headings. */
const make: Record<
  DataFormat,
  (of: StoredQuarterlyReport, asked: Asked, fmt: Formatter, notice: string[]) => Promise<Made>
> = {
  xlsx: async (stored, { figure }, fmt, notice) => {
    const sheets = quarterlySheets(stored, figure, fmt);
    sheets[0]?.data.unshift(...notice.map((value) => [{ value }]));
    const rows = sheets.slice(1).reduce((sum, { data }) => sum + data.length - 1, 0);
    return { bytes: await xlsxOf(sheets), rows };
  },
  csv: async (stored, { figure }, fmt, notice) => {
    const table = evidenceTable(stored, figure, fmt);
    const blanks = table[0]?.slice(2).fill('') ?? [];
    table.push(...notice.map((line) => ['notice', line, ...blanks]));
    return { bytes: new TextEncoder().encode(csvOf(table)), rows: table.length - 1 };
  },
};

/**
 * GET /exports/quarterly.xlsx?contract=acme-2026&period=2026-Q3[&figure=sla-attainment][&lang=en], `.csv` likewise: the
 * figures of a report with every record they are made of.
 */
export const quarterlyData =
  (
    format: DataFormat,
    { store }: { store: Pick<Store, 'quarterlyReports' | 'exports' | 'reportStanding'> },
  ): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const asked = readQuery(c, query);
    const { contract, period, lang } = asked;
    const stored = await loadQuarterly(store, c.var.scope, { contract, period });
    const { hash, report } = stored;
    const fmt = formatter(lang, report.contract.timeZone, report.names);
    const notice = noticeLines(await quarterlyStanding(store, c.var.scope, stored, period), lang);
    const { bytes, rows } = await make[format](stored, asked, fmt, notice);
    const { customer } = report.contract;
    const noted = { what: 'quarterly-report', of: `${contract}.${period}`, rows, customer } as const;
    return sendBytes(c, bytes, { noted, format, lang, hash }, types[format], store);
  };
