import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import {
  type FileDeps,
  langParameter,
  type ReportFormat,
  reportFormats,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import { msg } from '@perennial/messages/message';
import type { Letterhead } from '@perennial/report-layout/page/model';
import { readQuery } from '@perennial/service-kit/body';
import { approvalFor } from '@perennial/store/platform/approval/find';
import type { Handler } from 'hono';
import { z } from 'zod';
import { defineReport } from '../../report.ts';
import type { Store } from '../../store.ts';
import type { DrillReport } from './records.ts';
import { drillDocument } from './report/document.ts';
import { planApproval, reportApproval } from './rules/approvals.ts';

const query = z.strictObject({ no: z.string().min(1).max(40), lang: langParameter });

/** GET /exports/drill.pdf?no=DR-1001[&lang=en], and `.html` and `.json`. */
const drillReport =
  (
    format: ReportFormat,
    deps: FileDeps & { store: Pick<Store, 'drills' | 'approvals'> },
  ): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { no, lang } = readQuery(c, query);
    const drill = await deps.store.drills.get(c.var.scope, no);
    if (!drill) throw notFound(msg('record.notFound', { id: no }));
    if (!drill.report) throw notFound(msg('drill.noReport', { no }));
    const { text, hash } = drill.report;
    const report: DrillReport = JSON.parse(text);
    const approvals = await Promise.all(
      [planApproval(drill), reportApproval(drill, hash)].map((one) => approvalFor(deps.store, one)),
    );
    const document = (letterhead: Letterhead) =>
      drillDocument(
        report,
        hash,
        approvals.filter((one) => one !== undefined),
        lang,
        letterhead,
      );
    const noted = {
      what: 'drill-report',
      of: no,
      rows: report.steps.length,
      customer: drill.customer,
    } as const;
    return sendReport(c, { text, hash, format, lang, document, noted }, deps);
  };

export const reports = defineReport('drill', reportFormats, drillReport);
