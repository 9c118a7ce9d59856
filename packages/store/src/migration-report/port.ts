import type { ReportSources } from '@perennial/domain/migration/report/compose';
import type { Measured, MigrationReport } from '@perennial/domain/migration/report/rules';
import type { Scope } from '@perennial/domain/scope/rules';

/** `text`: canonical JSON, whose SHA-256 is `hash`. `sealedAt`: epoch ms; absent as long as the report is an interim one. */
export type StoredReport = { hash: string; text: string; report: MigrationReport; sealedAt?: number };

/** An exported report file, as recorded in the audit trail. `file` is its SHA-256. */
export type IssuedFile = { file: string; format: string; at: string };

/** The hashes of the final report (`recorded`) and its files, taken only from the audit trail. */
export type ReportTrail = {
  recorded?: string;
  issued: IssuedFile[];
  events: number;
  brokenAt?: number;
  why?: string;
};

export interface MigrationReportRepository {
  /**
   * Stores measurements, replacing earlier ones of the same parts. `asBatch` is for the freeze: it writes one row and one
   * audit event for all of them, which must be of one load.
   */
  note(
    tenant: string,
    no: string,
    measured: readonly Measured[],
    options?: { asBatch?: boolean },
  ): Promise<void>;
  /** The stored measurements of all loads. Unlike `sources`, it does not check their integrity. */
  measured(tenant: string, no: string, part?: Measured['part']): Promise<Measured[]>;
  /**
   * All inputs of a report. `faults` describes measurements and signatures that do not match the audit trail.
   * Undefined if the run is absent or outside the scope.
   */
  sources(scope: Scope, no: string): Promise<(ReportSources & { faults: string[] }) | undefined>;
  /** Finalises the report. Later calls return the first one. */
  seal(tenant: string, report: MigrationReport): Promise<StoredReport>;
  /**
   * Returns the final report, or else an interim one. Undefined if the run is absent or outside the scope.
   */
  read(scope: Scope, no: string): Promise<StoredReport | undefined>;
  trail(scope: Scope, no: string): Promise<ReportTrail>;
}
