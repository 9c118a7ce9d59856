/** Mutable draft of a run's state, and its blockers. */

import type {
  Blocker,
  MigrationEvent,
  MigrationEventKind,
} from '@perennial/domain/delivery/migration/run/rules';
import { maxUnmigratedList, unmigratedFinding } from '@perennial/domain/delivery/migration/run/rules';
import { addBlocker, type Draft as FlowDraft, maxReasonLength } from '../../platform/flow/draft.ts';
import type { WorkflowState } from './state.ts';

export type Draft = FlowDraft<WorkflowState, MigrationEventKind>;

/** Event metadata taken from a command. */
export type About = Required<Pick<MigrationEvent, 'at' | 'actor'>> & Pick<MigrationEvent, 'requestId'>;

export const block = ({ state: { record }, now, emit }: Draft, blocker: Omit<Blocker, 'since'>): void => {
  const { step, table, finding } = blocker;
  const maxLength = maxReasonLength + (finding === unmigratedFinding ? maxUnmigratedList : 0);
  if (!addBlocker(record.blockers, { ...blocker, since: now }, (b) => b.table === table, maxLength)) return;
  emit({
    kind: table !== undefined && step === 'copy' ? 'table-parked' : 'blocked',
    reason: blocker.reason.slice(0, maxReasonLength),
    data: {
      step,
      phase: record.phase,
      ...(table === undefined ? {} : { table }),
      ...(finding === undefined ? {} : { finding }),
    },
  });
};
