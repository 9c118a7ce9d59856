import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';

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
