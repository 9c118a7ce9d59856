import { Badge } from '@mantine/core';
import type { PersonOverview } from '@perennial/client/client';
import { useSetupT } from '../../i18n/setup.ts';

export const statusColors = {
  active: 'teal',
  invited: 'blue',
  uninvited: 'gray',
  locked: 'red',
  deactivated: 'gray',
};

export const StatusBadge = ({ status }: Pick<PersonOverview, 'status'>) => (
  <Badge size="sm" variant="light" color={statusColors[status]}>
    {useSetupT()(`person.status.${status}`)}
  </Badge>
);
