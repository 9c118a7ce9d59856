import { inParts, type Known, type Part } from '@perennial/domain/platform/flow/parts/rules';
import type { MigrationProjection, MigrationRecordActivities } from './activities.ts';

type Written = Pick<MigrationRecordActivities, 'projectMigration'>;

/** Writes the read model. For a large record, sends only the changes since this run's last write. */
export const readModelWriter = ({ projectMigration }: Written) => {
  let known: Known<MigrationProjection> | undefined;
  const writeInParts = async (whole: MigrationProjection, sent: [MigrationProjection, ...Part[]]) => {
    // The store lacks the base revision, e.g. after the read model was dropped for a rebuild.
    if ((await projectMigration(...sent)) === 'unknown') await projectMigration(...inParts(whole));
  };
  // Not async: for small records, an extra await would change the command order in recorded histories.
  return ({ record, events }: MigrationProjection): Promise<unknown> => {
    const whole = { record, events };
    const sent = inParts(whole, known);
    known = { rev: record.rev, whole: { record, events: [] } };
    return sent.length === 1 ? projectMigration(...sent) : writeInParts(whole, sent);
  };
};
