import type { ReportSources } from '@perennial/domain/migration/report/compose';
import type { Measured, MigrationReport } from '@perennial/domain/migration/report/rules';
import type { Scope } from '@perennial/domain/scope/rules';

/** `text`: canonical JSON, whose SHA-256 is `hash`. `sealedAt`: epoch ms; absent as long as the report is an interim one. */
export type StoredReport = { hash: string; text: string; report: MigrationReport; sealedAt?: number };

/** A file made of a run's report, as the trail has it; `file` is the SHA-256 of its bytes. */
export type IssuedFile = { file: string; format: string; at: string };

/** `recorded`: hashes of the sealed report and of the files by the trail alone, whatever lies beside it. */
export type ReportTrail = {
  recorded?: string;
  issued: IssuedFile[];
  events: number;
  brokenAt?: number;
  why?: string;
};

export interface MigrationReportRepository {
  /** What a worker has measured takes the place of what it had measured of the same parts before. */
  note(tenant: string, no: string, measured: readonly Measured[]): Promise<void>;
  /** As it was written down, of every load; whether it still is, `sources` says. */
  measured(tenant: string, no: string, part?: Measured['part']): Promise<Measured[]>;
  /**
   * All that a report is made of. `faults`: what is not as it was written down (measurements, signatures), in words.
   * Undefined when the run is absent or outside the scope.
   */
  sources(scope: Scope, no: string): Promise<(ReportSources & { faults: string[] }) | undefined>;
  /** Once and for all: the first one stays, and is answered. */
  seal(tenant: string, report: MigrationReport): Promise<StoredReport>;
  /** The sealed one, or what it would be now. Undefined when the run is absent or outside the scope. */
  read(scope: Scope, no: string): Promise<StoredReport | undefined>;
  trail(scope: Scope, no: string): Promise<ReportTrail>;
}
