import { Anchor, Group, Text } from '@mantine/core';
import { IconFlame } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { memo } from 'react';
import { useNameOf } from '../../../../api/directory.ts';
import type { Answers } from '../../../../api/reporting.ts';
import { LevelBadge } from '../../../../parts/level-badge.tsx';
import { Assignee } from '../assignee.tsx';
import { ClockChip } from '../clock-chip.tsx';
import { TurnBadge } from '../turn-badge.tsx';
import classes from './lane.module.css';

export type TicketCard = Answers['tickets']['board']['columns'][number]['cards'][number];

/** Memoized, because a board has hundreds of cards. */
export const BoardCard = memo(({ ticket }: { ticket: TicketCard }) => {
  const nameOf = useNameOf();
  const { no, title, assignee, majorIncident } = ticket;
  const module = ticket.isModuleUnknown ? [] : [nameOf('modules', ticket.module)];
  const place = [nameOf('customers', ticket.customer), ...module].join(' · ');
  return (
    <article
      className={classes.card}
      data-unassigned={assignee === undefined || undefined}
      aria-label={`${no} ${title}`}
      title={`${title}\n${place}`}
    >
      <Group wrap="nowrap" gap={4}>
        <Anchor
          component={Link}
          to={`/tickets/${no}`}
          size="xs"
          c="dimmed"
          fw={550}
          mr="auto"
          textWrap="nowrap"
          data-row
        >
          {no}
        </Anchor>
        {majorIncident ? (
          <IconFlame
            size={14}
            stroke={1.75}
            color="var(--mantine-color-red-text)"
            role="img"
            aria-label={majorIncident}
          />
        ) : null}
        <LevelBadge level={ticket.level} />
      </Group>
      <Text size="sm" fw={500} lh={1.35} lineClamp={3}>
        {title}
      </Text>
      <Text size="xs" c="dimmed" truncate>
        {place}
      </Text>
      <Group justify="space-between" gap={5} mt={2}>
        <ClockChip ticket={ticket} />
        {ticket.turn === 'reply' && ticket.state !== 'new' ? <TurnBadge turn={ticket.turn} /> : null}
        <Assignee id={assignee} size="xs" />
      </Group>
    </article>
  );
});
