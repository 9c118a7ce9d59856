/** Whether the target of a load-only run still held the signed data when the run closed. */
import type { MigrationRecord } from './rules.ts';

export const signedRowsCheck = 'signed-rows';

export type SignOffCaveat = 'unchecked' | 'changed' | 'accepted';

const isChange = ({ finding }: { finding?: string }): boolean =>
  finding?.startsWith(`L2.${signedRowsCheck}.`) === true;

export const signOffCaveat = ({
  blockers,
  risks,
  outcome,
}: Pick<MigrationRecord, 'blockers' | 'risks' | 'outcome'>): SignOffCaveat | undefined => {
  if (blockers.some(isChange)) return 'changed';
  if (risks.some(isChange)) return 'accepted';
  return outcome === 'closed' ? undefined : 'unchecked';
};
