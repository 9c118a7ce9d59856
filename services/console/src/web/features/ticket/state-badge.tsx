import { Badge } from '@mantine/core';
import type { TicketStateName } from '@perennial/domain/ticket/rules';
import { useT } from '../../i18n/hooks.ts';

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

export const StateBadge = ({ ticket }: { ticket: { state: TicketStateName; mergedInto?: string } }) => {
  const t = useT();
  return (
    <Badge size="sm" variant="light" color={stateColors[ticket.state]}>
      {ticket.mergedInto ? t('ticket.merged') : t(`ticketState.${ticket.state}`)}
    </Badge>
  );
};
