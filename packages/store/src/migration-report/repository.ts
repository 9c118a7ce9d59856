import { textHash } from '@perennial/domain/hash/text';
import { composeReport } from '@perennial/domain/migration/report/compose';
import { reportText } from '@perennial/domain/migration/report/hash';
import type { StoreContext } from '../core/context.ts';
import type { AuditRepository } from '../ports.ts';
import { recordMeasured } from './note.ts';
import type { MigrationReportRepository } from './port.ts';
import { latestOf, readStored } from './read-measured.ts';
import { sealedOf, sealReport } from './seal.ts';
import { reportSources, type SourceDeps } from './sources.ts';
import { reportTrail } from './trail.ts';

type Deps = SourceDeps & { audit: Pick<AuditRepository, 'verify'> };

export const migrationReportRepository = (context: StoreContext, deps: Deps): MigrationReportRepository => {
  const sources = reportSources(context, deps);
  return {
    note: recordMeasured(context),
    measured: async (tenant, no, part) => latestOf(await readStored(context, tenant, no, { part }), part),
    sources,
    seal: sealReport(context),
    async read(scope, no) {
      if (!(await deps.migrations.get(scope, no))) return undefined;
      const row = await context.rows.migrationReports.findOne({ _id: `${scope.tenant}/${no}` });
      if (row) return sealedOf(row);
      const found = await sources(scope, no);
      if (!found) return undefined;
      const report = composeReport(found, context.now());
      const text = reportText(report);
      return { hash: textHash(text), text, report };
    },
    trail: reportTrail(context, deps.audit),
  };
};
