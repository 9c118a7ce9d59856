import { Anchor, Card, Group, Text } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { memo } from 'react';
import type { Answers } from '../../../api/reporting.ts';
import { useNameOf } from '../../register/directory.ts';
import { ClockChip } from '../clock-chip.tsx';
import { LevelBadge } from '../level-badge.tsx';

export type TicketCard = Answers['tickets']['board']['columns'][number]['cards'][number];

/** Drawn again only where the ticket itself has changed: a board has hundreds of them. */
export const BoardCard = memo(({ ticket }: { ticket: TicketCard }) => {
  const nameOf = useNameOf();
  return (
    <Card withBorder padding="xs" component="article" aria-label={`${ticket.no} ${ticket.title}`}>
      <Group justify="space-between" wrap="nowrap" gap="xs">
        <Anchor component={Link} to={`/tickets/${ticket.no}`} size="sm" fw={600} data-row>
          {ticket.no}
        </Anchor>
        <LevelBadge level={ticket.level} />
      </Group>
      <Text size="sm" lineClamp={2} title={ticket.title}>
        {ticket.title}
      </Text>
      <Group justify="space-between" mt={6} gap="xs">
        <Text size="xs" c="dimmed">
          {[nameOf('customers', ticket.customer), nameOf('modules', ticket.module)].join(' · ')}
        </Text>
        <ClockChip ticket={ticket} />
      </Group>
    </Card>
  );
});
