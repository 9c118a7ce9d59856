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
import { healthCheckDocument } from './report/document.ts';
import { reportText } from './rules/report.ts';

/** GET /exports/health-check.pdf?no=HC-1001[&lang=en], and `.html` and `.json`. */
const healthCheckReport =
  (
    format: ReportFormat,
    deps: FileDeps & { store: Pick<Store, 'healthChecks'> },
  ): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { no, lang } = readQuery(c, numberedQuery);
    const check = await deps.store.healthChecks.get(c.var.scope, no);
    if (!check) throw notFound(msg('record.notFound', { id: no }));
    const text = reportText(check);
    const hash = textHash(text);
    const noted = {
      what: 'health-check',
      of: no,
      rows: check.results.length,
      customer: check.customer,
    } as const;
    return sendReport(
      c,
      {
        text,
        hash,
        format,
        lang,
        noted,
        document: (letterhead) => healthCheckDocument(check, hash, lang, letterhead),
      },
      deps,
    );
  };

export const reports = defineReport('health-check', reportFormats, healthCheckReport);
