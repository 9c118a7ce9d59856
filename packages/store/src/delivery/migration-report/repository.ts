import { composeReport } from '@perennial/domain/delivery/migration/report/compose';
import { reportText } from '@perennial/domain/delivery/migration/report/hash';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { AuditRepository } from '../../platform/audit/repository.ts';
import { recordMeasured } from './note.ts';
import type { StoredReport } from './port.ts';
import { latestOf, readStored } from './read-measured.ts';
import { sealedOf, sealReport } from './seal.ts';
import { reportSources, type SourceDeps } from './sources.ts';
import { reportTrail } from './trail.ts';

type Deps = SourceDeps & { audit: Pick<AuditRepository, 'verify'> };

export const migrationReportRepository = (context: StoreContext, deps: Deps) => {
  const sources = reportSources(context, deps);
  return {
    /**
     * Stores measurements, replacing earlier ones of the same parts. `asBatch` is for the freeze: it writes one row and one
     * audit event for all of them, which must be of one load.
     */
    note: recordMeasured(context),
    /** The stored measurements of all loads. Unlike `sources`, it does not check their integrity. */
    measured: async (tenant: string, no: string, part?: Measured['part']): Promise<Measured[]> =>
      latestOf(await readStored(context, tenant, no, { part }), part),
    sources,
    /** Finalises the report. Later calls return the first one. */
    seal: sealReport(context),
    /**
     * Returns the final report, or else an interim one. Undefined if the run is absent or outside the scope.
     */
    async read(scope: Scope, no: string): Promise<StoredReport | undefined> {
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

export type MigrationReportRepository = ReturnType<typeof migrationReportRepository>;
