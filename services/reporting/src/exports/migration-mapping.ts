import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { sendBytes } from '@perennial/feature-kit/report/report-file';
import { xlsxOf, xlsxType } from '@perennial/feature-kit/report/tables';
import type { Store } from '@perennial/features/store';
import { msg } from '@perennial/messages/message';
import { fieldMappingSheets, type TextSheet } from '@perennial/report-layout/migration-report/field-mapping';
import { formatter } from '@perennial/report-layout/migration-report/format';
import { readQuery } from '@perennial/service-kit/body';
import type { Handler } from 'hono';
import { migrationQuery } from './migration-report.ts';
import { sheetOf } from './migration-sheet.ts';

/** GET /exports/migration.xlsx?run=M-1001[&lang=en]: the field mapping of the run's current plan. */
export const migrationMapping =
  (
    store: Pick<Store, 'migrationReports' | 'migrations' | 'exports'>,
  ): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { scope } = c.var;
    const { run, lang } = readQuery(c, migrationQuery);
    const stored = await store.migrationReports.read(scope, run);
    const version = stored?.report.plans.at(-1);
    const found = version && (await store.migrations.plan(scope.tenant, version.hash));
    if (!stored || !version || !found) throw notFound(msg('migration.notFound', { no: run }));
    const [measured] = await store.migrationReports.measured(scope.tenant, run, 'fields');
    const { customer, site, title } = stored.report;
    const fmt = formatter(lang);
    const overview: TextSheet = {
      name: fmt.t('field.overview'),
      headings: (['field.run', 'ticketTitle', 'customer', 'site', 'version', 'hash'] as const).map((code) =>
        fmt.t(code),
      ),
      rows: [[run, title, customer, site, `${version.version}`, version.hash]],
    };
    const sheets = [...fieldMappingSheets(found.plan, measured?.fields ?? [], fmt), overview];
    const noted = { what: 'migration-report', of: run, rows: sheets[0]?.rows.length ?? 0, customer } as const;
    return sendBytes(
      c,
      await xlsxOf(sheets.map(sheetOf)),
      { noted, format: 'xlsx', lang, hash: stored.hash },
      xlsxType,
      store,
    );
  };
