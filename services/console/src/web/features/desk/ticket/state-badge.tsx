import { Badge } from '@mantine/core';
import type { TicketStateName } from '@perennial/domain/desk/ticket/rules';
import { useT } from '../../../i18n/hooks.ts';

export const stateColors = {
  'new': 'blue',
  'triaged': 'indigo',
  'responded': 'violet',
  'in-progress': 'pine',
  'waiting': 'yellow',
  'approving': 'orange',
  'verifying': 'grape',
  'resolved': 'green',
  'closed': 'gray',
  'cancelled': 'gray',
} as const satisfies Record<TicketStateName, string>;

type Shown = { state: TicketStateName; mergedInto?: string; assignee?: string };

export const StateBadge = ({ ticket }: { ticket: Shown }) => {
  const t = useT();
  // `new` lasts until the triage, also while somebody works on the ticket.
  const label =
    ticket.state === 'new' && ticket.assignee ? t('ticket.taken') : t(`ticketState.${ticket.state}`);
  return (
    <Badge size="sm" variant="light" color={stateColors[ticket.state]}>
      {ticket.mergedInto ? t('ticket.merged') : label}
    </Badge>
  );
};
