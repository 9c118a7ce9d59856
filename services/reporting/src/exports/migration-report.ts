import { notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import type { Scope } from '@perennial/domain/scope/rules';
import { type FileDeps, type ReportFormat, sendReport } from '@perennial/feature-kit/report/report-file';
import type { Store } from '@perennial/features/store';
import { msg } from '@perennial/messages/message';
import { locales } from '@perennial/messages/translate';
import { migrationDocument } from '@perennial/report-layout/migration-report/document';
import { faultsOf, invalid } from '@perennial/service-kit/problem';
import type { Handler } from 'hono';
import { z } from 'zod';

export const migrationQuery = z.strictObject({
  run: z.string().regex(/^M-\d{1,12}$/, rule('migration.numberFormat')),
  lang: z.enum(locales).default('zh-CN'),
});

type Deps = FileDeps & { store: Pick<Store, 'migrationReports'> };

/** GET /exports/migration.pdf?run=M-1001[&lang=en], `.html` and `.json` likewise: the report of a run as a file. */
export const migrationReport =
  (format: ReportFormat, deps: Deps): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const asked = migrationQuery.safeParse(c.req.query());
    if (!asked.success) throw invalid(faultsOf(asked.error));
    const { run, lang } = asked.data;
    const stored = await deps.store.migrationReports.read(c.var.scope, run);
    if (!stored) throw notFound(msg('migration.notFound', { no: run }));
    const { text, hash, sealedAt, report } = stored;
    const sealed = sealedAt === undefined ? {} : { sealedAt: new Date(sealedAt).toISOString() };
    const { customer, ledger } = report;
    return sendReport(
      c,
      {
        text,
        hash,
        format,
        lang,
        document: (letterhead) => migrationDocument(report, { hash, ...sealed }, lang, letterhead),
        noted: { what: 'migration-report', of: run, rows: ledger.tables.length, customer },
      },
      deps,
    );
  };
