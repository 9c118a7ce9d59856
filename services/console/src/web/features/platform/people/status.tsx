import { Badge } from '@mantine/core';
import type { PersonOverview } from '@perennial/client/client';
import { setupMessages } from '@perennial/messages/platform/setup';
import { useMessages } from '../../../i18n/hooks.ts';

export const statusColors = {
  active: 'teal',
  invited: 'blue',
  uninvited: 'gray',
  locked: 'red',
  deactivated: 'gray',
};

export const StatusBadge = ({ status }: Pick<PersonOverview, 'status'>) => (
  <Badge size="sm" variant="light" color={statusColors[status]}>
    {useMessages(setupMessages)(`person.status.${status}`)}
  </Badge>
);
