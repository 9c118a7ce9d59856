import type { Blocker, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';

/** Steps that run for all tables at once, and not again while any of their blockers is left. */
const ofAllTables: readonly string[] = ['compareAll', 'checkLoad', 'deliver', 'reconcile'];

/** The blockers that `retry` clears, with or without a table. */
export const retriedBy = ({ blockers }: MigrationRecord, table: string | undefined): Blocker[] => {
  const named = blockers.filter((b) => b.table === table);
  const isWhole = ({ step }: Blocker): boolean =>
    ofAllTables.includes(step) && (table === undefined || named.some((b) => b.step === step));
  return blockers.filter((b) => b.table === table || isWhole(b));
};
