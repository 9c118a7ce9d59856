/** The run's Temporal search attributes. */
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { SearchAttributes } from '@temporalio/workflow';
import { slaAttributes } from '../../platform/flow/attributes.ts';

export const searchAttributes = (record: MigrationRecord): SearchAttributes => {
  const { outcome, phase, phases, pausedAt, nextDeadline } = record;
  return {
    Phase: [outcome ?? (record.state === 'ready' ? 'ready' : phase)],
    ...slaAttributes({
      run: phases.at(-1),
      isHeld: pausedAt !== undefined,
      isOver: outcome !== undefined,
      nextDeadline,
    }),
  };
};
