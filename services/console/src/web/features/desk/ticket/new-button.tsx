import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';

export const NewTicketButton = () => {
  const t = useT();
  const { can } = useMe();
  return can('ticket.open') ? (
    <Button component={Link} to="/tickets/new" size="xs">
      {t('page.newTicket')}
    </Button>
  ) : null;
};
