import { Group, Text } from '@mantine/core';
import { IconUserQuestion } from '@tabler/icons-react';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { Avatar } from './avatar.tsx';
import { icon } from './look.ts';

const attention = 'light-dark(#9a4a00, var(--mantine-color-orange-3))';

export const Assignee = ({ id, size }: { id: string | undefined; size: 'xs' | 'sm' }) => {
  const t = useT();
  const name = useNameOf()('people', id);
  return (
    <Group gap={5} wrap="nowrap" miw={0} c={name ? undefined : attention}>
      {name ? <Avatar name={name} size={18} /> : <IconUserQuestion {...icon} style={{ flex: 'none' }} />}
      <Text span size={size} truncate fw={name ? 400 : 550}>
        {name ?? t('ticket.unassigned')}
      </Text>
    </Group>
  );
};
