import { Anchor, Card, Group, Text } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { memo } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import type { Answers } from '../../../api/reporting.ts';
import { LevelBadge } from '../../../parts/level-badge.tsx';
import { ClockChip } from '../clock-chip.tsx';

export type TicketCard = Answers['tickets']['board']['columns'][number]['cards'][number];

/** Memoized, because a board has hundreds of cards. */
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
