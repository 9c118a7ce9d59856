import type { Scope } from '@perennial/domain/scope/rules';
import {
  type FileDeps,
  langParameter,
  type ReportFormat,
  reportFormats,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import { withNotice } from '@perennial/report-layout/quarterly-report/correction';
import { readQuery } from '@perennial/service-kit/body';
import type { Handler } from 'hono';
import { defineReport } from '../../report.ts';
import { annualDocument } from './report/document.ts';
import { type AnnualStore, annualInput, loadAnnual } from './report/load.ts';

const query = annualInput.extend({ lang: langParameter });

/** GET /exports/annual-review.pdf?no=AR-1001[&lang=en], and `.html` and `.json`. */
const annualReviewExport =
  (format: ReportFormat, deps: FileDeps & { store: AnnualStore }): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { no, lang } = readQuery(c, query);
    const loaded = await loadAnnual(deps.store, c.var.scope, no);
    const { services, contract } = loaded.report;
    const noted = {
      what: 'annual-review',
      of: no,
      rows: services.length,
      customer: contract.customer,
    } as const;
    const standing =
      loaded.review && format !== 'json'
        ? await deps.store.reportStanding(c.var.scope, contract.id, no)
        : undefined;
    return sendReport(
      c,
      { ...loaded, format, lang, noted, document: () => withNotice(annualDocument(loaded, lang), standing) },
      deps,
    );
  };

export const reports = defineReport('annual-review', reportFormats, annualReviewExport, 'fee.export');
