import { Stack, Text, Title } from '@mantine/core';
import type { CSSProperties } from 'react';
import { useNameOf } from '../../../../api/directory.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { stateColors } from '../state-badge.tsx';
import { BoardCard } from './card.tsx';
import classes from './lane.module.css';
import type { Column, Lane } from './lanes.ts';

/** `isAligned` keeps an empty column's width, so that it lines up with other lanes. */
const BoardColumn = ({ column, isAligned }: { column: Column; isAligned: boolean }) => {
  const { state, total, cards } = column;
  const t = useT();
  return (
    <section
      className={classes.column}
      data-empty={(total === 0 && !isAligned) || undefined}
      aria-label={t(`ticketState.${state}`)}
    >
      <div
        className={classes.heading}
        style={{ '--state-color': `var(--mantine-color-${stateColors[state]}-5)` } as CSSProperties}
      >
        <Title order={isAligned ? 3 : 2} fz="xs" fw={600}>
          {t(`ticketState.${state}`)}
        </Title>
        <Text size="xs" c="dimmed">
          {total}
        </Text>
      </div>
      {cards.map((ticket) => (
        <BoardCard key={ticket.no} ticket={ticket} />
      ))}
      {total > cards.length ? (
        <Text size="sm" c="dimmed">
          {t('board.more', { n: total - cards.length })}
        </Text>
      ) : null}
    </section>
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
      <div className={classes.lane} data-only={customer === undefined || undefined}>
        {columns.map((column) => (
          <BoardColumn key={column.state} column={column} isAligned={customer !== undefined} />
        ))}
      </div>
    </Stack>
  );
};
