import { notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import {
  type FileDeps,
  numberedQuery,
  reportFormats,
  sendBytes,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import { xlsxOf, xlsxType } from '@perennial/feature-kit/report/tables';
import { msg } from '@perennial/messages/message';
import { readQuery } from '@perennial/service-kit/body';
import type { Handler } from 'hono';
import { defineReport } from '../../report.ts';
import type { Store } from '../../store.ts';
import { mayOpenReport, type ReaderStore } from './actions/readers.ts';
import { dashboardDocument } from './report/document.ts';
import { dashboardSheets } from './report/sheets.ts';

const dashboardFormats = [...reportFormats, 'xlsx'] as const;

/** GET /exports/dashboard.pdf?no=BR-1001[&lang=en], and `.xlsx`, `.html` and `.json`. */
const dashboardExport =
  (
    format: (typeof dashboardFormats)[number],
    deps: FileDeps & { store: ReaderStore & Pick<Store, 'dashboardReports'> },
  ): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { scope } = c.var;
    const { no, lang } = readQuery(c, numberedQuery);
    const report = await deps.store.dashboardReports.get(scope, no);
    if (!report || !(await mayOpenReport(deps.store, scope, report)))
      throw notFound(msg('record.notFound', { id: no }));
    const { name, customer, filters, charts, results } = report;
    const text = canonicalText({ v: 1, no, name, customer, filters, charts, results });
    const hash = textHash(text);
    const noted = { what: 'dashboard-report', of: no, rows: charts.length, customer } as const;
    if (format === 'xlsx')
      return sendBytes(
        c,
        await xlsxOf(dashboardSheets(report, lang)),
        { noted, format, lang, hash },
        xlsxType,
        deps.store,
      );
    return sendReport(
      c,
      { text, hash, format, lang, noted, document: () => dashboardDocument(report, hash, lang) },
      deps,
    );
  };

export const reports = defineReport('dashboard', dashboardFormats, dashboardExport, 'dashboard.read');
