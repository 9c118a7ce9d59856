import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { useMe } from '../identity/me.ts';

const said = words({ open: ['新建工单', 'New ticket'] });

export const NewTicketButton = () => {
  const w = useWords(said);
  const { can } = useMe();
  return can('ticket.open') ? (
    <Button component={Link} to="/tickets/new" size="xs">
      {w.open}
    </Button>
  ) : null;
};
