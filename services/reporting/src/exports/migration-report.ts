import { notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import type { Scope } from '@perennial/domain/scope/rules';
import {
  type FileDeps,
  langParameter,
  type ReportFormat,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import type { Store } from '@perennial/features/store';
import { msg } from '@perennial/messages/message';
import { migrationDocument } from '@perennial/report-layout/migration-report/document';
import { readQuery } from '@perennial/service-kit/body';
import type { Handler } from 'hono';
import { z } from 'zod';

export const migrationQuery = z.strictObject({
  run: z.string().regex(/^M-\d{1,12}$/, rule('migration.numberFormat')),
  lang: langParameter,
});

type Deps = FileDeps & { store: Pick<Store, 'migrationReports'> };

/** GET /exports/migration.pdf?run=M-1001[&lang=en], `.html` and `.json` likewise: the report of a run as a file. */
export const migrationReport =
  (format: ReportFormat, deps: Deps): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { run, lang } = readQuery(c, migrationQuery);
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
