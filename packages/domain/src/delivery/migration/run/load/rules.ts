/** Names of a run's loads and of their table copy workflows. */
import type { MigrationRecord } from '../rules.ts';

/** The one under way: `load`, or `rehearsal-1` on the copy made for it. */
export const loadOf = ({ phase, rehearsals }: Pick<MigrationRecord, 'phase' | 'rehearsals'>): string =>
  phase === 'rehearsal' ? `rehearsal-${rehearsals.length}` : 'load';

/** The plan by which the ledger knows the current load. A correction changes nothing that a copy reads. */
export const copyHashOf = ({ copiedBy, planHash }: MigrationRecord): string => copiedBy ?? planHash;

export const copyTableId = (
  { tenant, no }: Pick<MigrationRecord, 'tenant' | 'no'>,
  load: string,
  table: string,
): string => `copy-table/${tenant}/${no}/${load}/${table}`;

export const hasBegunLoad = ({ phases }: { phases: readonly { phase: string }[] }): boolean =>
  phases.some(({ phase }) => phase === 'load');

/** A run's tables keep the rehearsal's counts and verdicts until the load begins. */
export const showsRehearsal = ({
  phase,
  rehearsals,
}: Pick<MigrationRecord, 'phase'> & { rehearsals: readonly object[] }): boolean =>
  rehearsals.length > 0 && (phase === 'rehearsal' || phase === 'approval');
