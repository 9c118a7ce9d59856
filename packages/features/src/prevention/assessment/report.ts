import { notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import type { Scope } from '@perennial/domain/scope/rules';
import {
  type FileDeps,
  numberedQuery,
  type ReportFormat,
  reportFormats,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import { msg } from '@perennial/messages/message';
import { readQuery } from '@perennial/service-kit/body';
import type { Handler } from 'hono';
import { defineReport } from '../../report.ts';
import type { Store } from '../../store.ts';
import { assessmentDocument } from './report/document.ts';
import { assessmentText } from './rules/report.ts';

/** GET /exports/assessment.pdf?no=AS-1001[&lang=en], and `.html` and `.json`. */
const assessmentExport =
  (
    format: ReportFormat,
    deps: FileDeps & { store: Pick<Store, 'assessments'> },
  ): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { no, lang } = readQuery(c, numberedQuery);
    const found = await deps.store.assessments.get(c.var.scope, no);
    if (!found) throw notFound(msg('record.notFound', { id: no }));
    const text = assessmentText(found);
    const hash = textHash(text);
    const noted = {
      what: 'assessment',
      of: no,
      rows: found.findings.length,
      customer: found.customer,
    } as const;
    return sendReport(
      c,
      {
        text,
        hash,
        format,
        lang,
        noted,
        document: (letterhead) => assessmentDocument(found, hash, lang, letterhead),
      },
      deps,
    );
  };

export const reports = defineReport('assessment', reportFormats, assessmentExport);
