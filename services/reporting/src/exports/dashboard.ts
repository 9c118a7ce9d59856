import { maySee } from '@perennial/domain/bi/rules';
import { notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/migration/report/hash';
import { canonicalText } from '@perennial/domain/probe/check-set';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { locales } from '@perennial/messages/translate';
import { readQuery } from '@perennial/service-kit/body';
import type { Handler } from 'hono';
import { z } from 'zod';
import { dashboardDocument } from '../bi/document.ts';
import { dashboardSheets } from '../bi/sheets.ts';
import type { ReportingStore } from '../ports.ts';
import { type FileDeps, reportFormats, sendBytes, sendReport } from './report-file.ts';
import { xlsxOf } from './tables.ts';

export const dashboardFormats = [...reportFormats, 'xlsx'] as const;

export const numberedQuery = z.object({ no: z.string().max(40), lang: z.enum(locales).default('zh-CN') });

const xlsxType = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

/** GET /exports/dashboard.pdf?no=BR-1001[&lang=en], and `.xlsx`, `.html` and `.json`. */
export const dashboardExport =
  (
    format: (typeof dashboardFormats)[number],
    deps: FileDeps & { store: Pick<ReportingStore, 'dashboardReports'> },
  ): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { scope } = c.var;
    const { no, lang } = readQuery(c, numberedQuery);
    const report = await deps.store.dashboardReports.get(scope, no);
    if (!report || !maySee(report, { id: scope.actor.id, customer: scope.customer }))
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
