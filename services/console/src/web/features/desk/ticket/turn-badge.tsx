import { Badge } from '@mantine/core';
import type { TicketTurn } from '@perennial/domain/desk/ticket/turn/rules';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';

/** Stands out if the other side waits for the reader's. */
export const TurnBadge = ({ turn }: { turn: TicketTurn }) => {
  const t = useT();
  const own = useMe().customer === undefined ? 'reply' : 'customer';
  if (turn === 'nobody') return null;
  return (
    <Badge size="sm" variant="light" tt="none" flex="none" color={turn === own ? 'orange' : 'gray'}>
      {turn === own && own === 'customer' ? t('ticket.yourTurn') : t(`turn.${turn}`)}
    </Badge>
  );
};
