import { Anchor, Badge, Card, Group, Text } from '@mantine/core';
import { fieldSupportMessages } from '@perennial/features/billing/field-work/messages';
import { Link } from '@tanstack/react-router';
import type { ComponentProps } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import { SessionActions } from './session.tsx';

/** Asks the customer to consent to a remote session. */
export const SessionRequest = ({ session }: Pick<ComponentProps<typeof SessionActions>, 'session'>) => {
  const f = useMessages(fieldSupportMessages);
  return (
    <Card
      withBorder
      padding="sm"
      component="article"
      aria-label={`${session.ticket} ${f('session.name')}`}
      style={{ overflowWrap: 'anywhere' }}
    >
      <Group gap="xs">
        <Anchor component={Link} to={`/tickets/${session.ticket}`} fw={600} size="sm" data-row>
          {session.ticket}
        </Anchor>
        <Badge size="sm" color="orange" variant="light">
          {f('session.name')}
        </Badge>
      </Group>
      <Text size="sm">{f('session.asks', { engineer: session.engineerName, tool: session.tool })}</Text>
      <Text size="sm" c="dimmed" translate="no">
        {session.purpose}
      </Text>
      <SessionActions session={session} />
    </Card>
  );
};
