/** For the portal's home page: the remote sessions that wait for the customer's consent. */
import { Anchor, Badge, Card, Group, Text } from '@mantine/core';
import { fieldSupportMessages } from '@perennial/features/field-work/messages';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { useMessages } from '../../i18n/hooks.ts';
import { Failed } from '../../parts/state.tsx';
import { sessionsQuery } from './queries.ts';
import { SessionActions } from './session.tsx';

type RequestProps = { to: string; name: string; badge: string; children: ReactNode };

const Request = ({ to, name, badge, children }: RequestProps) => (
  <Card
    withBorder
    padding="sm"
    component="article"
    aria-label={`${name} ${badge}`}
    style={{ overflowWrap: 'anywhere' }}
  >
    <Group gap="xs">
      <Anchor component={Link} to={to} fw={600} size="sm" data-row>
        {name}
      </Anchor>
      <Badge size="sm" color="orange" variant="light">
        {badge}
      </Badge>
    </Group>
    {children}
  </Card>
);

/** One card for each. */
export const useFieldRequests = (): ReactNode[] => {
  const f = useMessages(fieldSupportMessages);
  const sessions = useQuery(sessionsQuery({ state: 'requested' }));
  const { error } = sessions;
  return [
    ...(error ? [<Failed key="error" error={error} />] : []),
    ...(sessions.data?.items ?? []).map((session) => (
      <Request
        key={session.id}
        to={`/tickets/${session.ticket}`}
        name={session.ticket}
        badge={f('session.name')}
      >
        <Text size="sm">{f('session.asks', { engineer: session.engineerName, tool: session.tool })}</Text>
        <Text size="sm" c="dimmed" translate="no">
          {session.purpose}
        </Text>
        <SessionActions session={session} />
      </Request>
    )),
  ];
};
