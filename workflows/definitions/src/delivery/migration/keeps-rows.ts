import type { MigrationCommandBodies } from '@perennial/domain/delivery/migration/run/commands/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';

/** Whether the run goes on under the edited plan with the rows that it has rehearsed or loaded. */
export const keepsRows = (
  { planHash, phase, terms, rehearsals }: MigrationRecord,
  { corrects }: MigrationCommandBodies['edit-plan'],
): boolean => {
  if (corrects?.planHash !== planHash) return false;
  if (phase === 'rehearsal') return true;
  // The scratch copy is gone, and nobody signs a smoke check that was not rehearsed.
  if (phase === 'approval') return !corrects.smoke || rehearsals.length === 0;
  // The go/no-go approval signs the corrected plan. A load-only run has no such approval.
  return !terms.loadOnly && ['load', 'verify', 'delta', 'go-no-go'].includes(phase);
};
