import { notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import type { Scope } from '@perennial/domain/scope/rules';
import {
  type FileDeps,
  type ReportFormat,
  reportFormats,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import { msg } from '@perennial/messages/message';
import { locales } from '@perennial/messages/translate';
import { faultsOf, invalid } from '@perennial/service-kit/problem';
import type { Handler } from 'hono';
import { z } from 'zod';
import { defineReport } from '../../report.ts';
import type { Store } from '../../store.ts';
import { healthCheckDocument } from './report/document.ts';
import { reportText } from './rules/report.ts';

const query = z.object({ no: z.string().max(40), lang: z.enum(locales).default('zh-CN') });

/** GET /exports/health-check.pdf?no=HC-1001[&lang=en], and `.html` and `.json`. */
const healthCheckReport =
  (
    format: ReportFormat,
    deps: FileDeps & { store: Pick<Store, 'healthChecks'> },
  ): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const asked = query.safeParse(c.req.query());
    if (!asked.success) throw invalid(faultsOf(asked.error));
    const { no, lang } = asked.data;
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
