import { inParts, type Known, type Part } from '@perennial/domain/flow/parts/rules';
import type { MigrationProjection, MigrationRecordActivities } from './activities.ts';

type Written = Pick<MigrationRecordActivities, 'projectMigration'>;

/** Writes the read model; of a long record only what the store has not been sent by this run. */
export const projecting = ({ projectMigration }: Written) => {
  let known: Known<MigrationProjection> | undefined;
  const inSeveral = async (whole: MigrationProjection, sent: [MigrationProjection, ...Part[]]) => {
    // As after the read model was dropped, to be made anew.
    if ((await projectMigration(...sent)) === 'unknown') await projectMigration(...inParts(whole));
  };
  // What is short is answered without a detour: in recorded histories the next step follows at once.
  return ({ record, events }: MigrationProjection): Promise<unknown> => {
    const whole = { record, events };
    const sent = inParts(whole, known);
    known = { rev: record.rev, whole: { record, events: [] } };
    return sent.length === 1 ? projectMigration(...sent) : inSeveral(whole, sent);
  };
};
