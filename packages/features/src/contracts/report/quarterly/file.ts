import { reportInput } from '@perennial/domain/contracts/attainment/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import {
  type FileDeps,
  langParameter,
  type ReportFormat,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import { withNotice } from '@perennial/report-layout/quarterly-report/correction';
import { quarterlyDocument } from '@perennial/report-layout/quarterly-report/document';
import { readQuery } from '@perennial/service-kit/body';
import type { Handler } from 'hono';
import type { Store } from '../../../store.ts';
import { loadEarlier } from './earlier.ts';
import { loadQuarterly, quarterlyStanding } from './load.ts';

const query = reportInput.extend({ lang: langParameter });

type Deps = FileDeps & { store: Pick<Store, 'contracts' | 'quarterlyReports' | 'reportStanding'> };

/**
 * GET /exports/quarterly.pdf?contract=acme-2026&period=2026-Q3[&lang=en], `.html` and `.json` likewise: the sealed report of a
 * period, or what it would be now.
 */
export const quarterlyReport =
  (format: ReportFormat, deps: Deps): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { contract, period, lang } = readQuery(c, query);
    const found = await loadQuarterly(deps.store, c.var.scope, { contract, period });
    const { text, hash, report, sealedAt, review } = found;
    const approval = review && (await deps.store.approvals.get(c.var.scope, review.approval));
    const [previous] =
      format === 'json' ? [] : await loadEarlier(deps.store, c.var.scope, { contract, period }, 1);
    const sealed = sealedAt === undefined ? {} : { sealedAt };
    const titles = await deps.store.quarterlyReports.titles(c.var.scope, report);
    const standing =
      format === 'json' ? undefined : await quarterlyStanding(deps.store, c.var.scope, found, period);
    return sendReport(
      c,
      {
        text,
        hash,
        format,
        lang,
        document: () =>
          withNotice(
            quarterlyDocument(report, { hash, previous, approval, titles, ...sealed }, lang),
            standing,
          ),
        noted: {
          what: 'quarterly-report',
          of: `${contract}.${period}`,
          rows: report.figures.length,
          customer: report.contract.customer,
        },
      },
      deps,
    );
  };
