import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import { lacksChangeRecord } from '@perennial/domain/desk/ticket/record/rules';
import { openDuties } from '../clocks.ts';
import type { TicketState } from '../state.ts';

const retargeting: readonly AnyEnvelope['name'][] = ['triage', 'priority', 'retarget', 'reopen', 'cancel'];

/** Before this patch, a running regulatory clock refused the customer's acceptance. */
export const acceptDuringDuty = 'accept-during-duty';

/** The id of the patch that changed what this command does. Other commands add no marker to the history. */
export const patchOf = (state: TicketState, { name }: AnyEnvelope): string | undefined => {
  const { record } = state;
  if (name === 'accept' && !lacksChangeRecord(record) && openDuties(state).length > 0)
    return acceptDuringDuty;
  if (name === 'messages' && record.state === 'resolved') return 'message-after-resolution';
  const isOverdue = record.clocks.some(
    ({ kind, dueAt }) => kind === 'sla' && dueAt !== null && dueAt <= Date.now(),
  );
  return isOverdue && retargeting.includes(name) ? 'breaches-stay' : undefined;
};
