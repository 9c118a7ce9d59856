import { Group, Stack, Text, Title } from '@mantine/core';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { BoardCard } from './card.tsx';
import classes from './lane.module.css';
import type { Column, Lane } from './lanes.ts';

/** `isAligned` keeps an empty column's width, so that it lines up with other lanes. */
const BoardColumn = ({ column, isAligned }: { column: Column; isAligned: boolean }) => {
  const { state, total, cards } = column;
  const t = useT();
  return (
    <Stack
      component="section"
      gap="xs"
      className={classes.column}
      data-empty={(total === 0 && !isAligned) || undefined}
      aria-label={t(`ticketState.${state}`)}
    >
      <Group gap={6}>
        <Title order={3} size="h5">
          {t(`ticketState.${state}`)}
        </Title>
        <Text size="sm" c="dimmed">
          {total}
        </Text>
      </Group>
      {cards.map((ticket) => (
        <BoardCard key={ticket.no} ticket={ticket} />
      ))}
      {total > cards.length ? (
        <Text size="sm" c="dimmed">
          {t('board.more', { n: total - cards.length })}
        </Text>
      ) : null}
    </Stack>
  );
};

export const BoardLane = ({ lane: { customer, columns } }: { lane: Lane }) => {
  const nameOf = useNameOf();
  return (
    <Stack gap="xs">
      {customer === undefined ? null : (
        <Title order={2} size="h4" translate="no">
          {nameOf('customers', customer)}
        </Title>
      )}
      <Group align="flex-start" wrap="nowrap" gap="sm">
        {columns.map((column) => (
          <BoardColumn key={column.state} column={column} isAligned={customer !== undefined} />
        ))}
      </Group>
    </Stack>
  );
};
