import { lacksChangeRecord } from '@perennial/domain/desk/ticket/record/rules';
import { openDuties } from './clocks.ts';
import type { Draft } from './draft.ts';

/** Closes a resolved ticket. If staff still owe its change record or a regulatory report, it asks them instead. */
export const closeUnlessOwed = (
  { state, emit }: Draft,
  at: number,
  by: 'customer' | 'staff' | 'silence',
): void => {
  const { record } = state;
  const duties = openDuties(state);
  if (!lacksChangeRecord(record) && duties.length === 0) {
    record.state = 'closed';
    record.milestones.closedAt = at;
    emit({ kind: 'closed', at, data: { by } });
    return;
  }
  state.recordAskedFor = record.milestones.resolvedAt;
  if (lacksChangeRecord(record)) emit({ kind: 'record-missing', at });
  else emit({ kind: 'record-missing', at, data: { clocks: duties }, reason: duties.join(', ') });
};
