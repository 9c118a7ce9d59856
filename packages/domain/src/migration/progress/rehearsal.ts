import type { MigrationRecord } from '../run/rules.ts';

/** A run's tables keep the rehearsal's counts and verdicts until the load begins. */
export const showsRehearsal = ({
  phase,
  rehearsals,
}: Pick<MigrationRecord, 'phase'> & { rehearsals: readonly object[] }): boolean =>
  rehearsals.length > 0 && (phase === 'rehearsal' || phase === 'approval');
