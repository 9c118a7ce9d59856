import type { ConnectionName, Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { MigrationReportRepository } from '@perennial/store/delivery/migration-report/repository';

/** Dependencies of the migration activities. */
export type StepDeps = {
  /** The plan behind a hash; undefined when there is none in this tenant. */
  planOf: (tenant: string, planHash: string) => Promise<Plan | undefined>;
  /** `built-in` is the installation's staging server. */
  resolveSecret: (name: ConnectionName | 'built-in', tenant: string, as?: 'folder') => Promise<string>;
  /** What was measured, for the report. */
  reports: Pick<MigrationReportRepository, 'note' | 'measured' | 'sources' | 'seal'>;
  /** Releases the worker's concurrency slot while `resting` waits. Absent where slots are plentiful. */
  aside?: <T>(resting: () => Promise<T>) => Promise<T>;
  /** The same for a step that holds no connection. Call the result to take the slot back. */
  releaseSlot?: () => () => void;
};
