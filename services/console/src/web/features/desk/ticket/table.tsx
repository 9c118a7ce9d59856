import { Anchor, Badge, Checkbox, Group, Table, Text } from '@mantine/core';
import { maxBulkTickets } from '@perennial/domain/desk/ticket/rules';
import { Link } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import type { Answers } from '../../../api/reporting.ts';
import { useT } from '../../../i18n/hooks.ts';
import { When } from '../../../parts/instant.tsx';
import { LevelBadge } from '../../../parts/level-badge.tsx';
import { Assignee } from './assignee.tsx';
import { ClockChip } from './clock-chip.tsx';
import { StateBadge } from './state-badge.tsx';
import { TurnBadge } from './turn-badge.tsx';

type Ticket = Answers['tickets']['due']['items'][number];
const columns = [
  'number',
  'level',
  'title',
  'state',
  'timeLeft',
  'customer',
  'assignee',
  'opened',
  'updated',
] as const;
type Column = (typeof columns)[number];

const shownTags = 2;

/** On a phone, the title's cell has the state and the time that is left. */
const shownFrom = (column: Column) => (['number', 'level', 'title'].includes(column) ? undefined : 'sm');

const Cell = ({ column, ticket }: { column: Column; ticket: Ticket }) => {
  const nameOf = useNameOf();
  switch (column) {
    case 'number':
      return (
        <Anchor component={Link} to={`/tickets/${ticket.no}`} size="sm" fw={550} data-row>
          {ticket.no}
        </Anchor>
      );
    case 'level':
      return <LevelBadge level={ticket.level} />;
    case 'title':
      return (
        <>
          <Text
            component={Link}
            to={`/tickets/${ticket.no}`}
            tabIndex={-1}
            c="var(--mantine-color-text)"
            size="sm"
            fw={500}
            lineClamp={1}
            title={ticket.title}
            miw={180}
            style={{ overflowWrap: 'anywhere' }}
          >
            {ticket.title}
          </Text>
          <Group gap={5}>
            <Group hiddenFrom="sm" gap={5}>
              <StateBadge ticket={ticket} />
              <ClockChip ticket={ticket} />
            </Group>
            <TurnBadge turn={ticket.turn} />
            <Text size="xs" c="dimmed" translate="no">
              {[ticket.requester, !ticket.isModuleUnknown && nameOf('modules', ticket.module)]
                .filter(Boolean)
                .join(' · ')}
            </Text>
            {ticket.tags?.slice(0, shownTags).map((tag) => (
              <Badge key={tag} size="xs" variant="default" fw={450} translate="no">
                {tag}
              </Badge>
            ))}
          </Group>
        </>
      );
    case 'timeLeft':
      return <ClockChip ticket={ticket} />;
    case 'state':
      return <StateBadge ticket={ticket} />;
    case 'customer':
      return (
        <Text size="sm" truncate maw={150}>
          {nameOf('customers', ticket.customer)}
        </Text>
      );
    case 'assignee':
      return <Assignee id={ticket.assignee} size="sm" />;
    case 'opened':
    case 'updated':
      return (
        <Text size="xs" c="dimmed">
          <When at={ticket[`${column}At`]} />
        </Text>
      );
  }
};

export type Selection = { selected: readonly string[]; onChange: (selected: string[]) => void };
type Props = { tickets: readonly Ticket[]; without?: readonly Column[]; selection?: Selection | undefined };

export const TicketTable = ({ tickets, without = [], selection }: Props) => {
  const t = useT();
  const shown = columns.filter((column) => !without.includes(column));
  const selected = selection?.selected ?? [];
  return (
    <Table.ScrollContainer minWidth={300}>
      <Table verticalSpacing={5} highlightOnHover>
        <Table.Thead>
          <Table.Tr>
            {selection ? (
              <Table.Td w={32}>
                <Checkbox
                  size="xs"
                  aria-label={t('bulk.selectAll')}
                  checked={selected.length === tickets.length}
                  indeterminate={selected.length > 0 && selected.length < tickets.length}
                  onChange={() =>
                    selection.onChange(
                      selected.length > 0 ? [] : tickets.slice(0, maxBulkTickets).map(({ no }) => no),
                    )
                  }
                />
              </Table.Td>
            ) : null}
            {shown.map((column) => (
              <Table.Th key={column} visibleFrom={shownFrom(column)}>
                {column === 'opened' ? t('ticket.opened') : t(`common.${column}`)}
              </Table.Th>
            ))}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {tickets.map((ticket) => (
            <Table.Tr key={ticket.no} bg={selected.includes(ticket.no) ? 'var(--surface)' : undefined}>
              {selection ? (
                <Table.Td>
                  <Checkbox
                    size="xs"
                    aria-label={t('bulk.select', { no: ticket.no })}
                    checked={selected.includes(ticket.no)}
                    disabled={selected.length >= maxBulkTickets && !selected.includes(ticket.no)}
                    onChange={({ currentTarget }) =>
                      selection.onChange(
                        currentTarget.checked
                          ? [...selected, ticket.no]
                          : selected.filter((no) => no !== ticket.no),
                      )
                    }
                  />
                </Table.Td>
              ) : null}
              {shown.map((column) => (
                <Table.Td
                  key={column}
                  visibleFrom={shownFrom(column)}
                  fz="sm"
                  data-whole={column === 'title' ? undefined : true}
                >
                  <Cell column={column} ticket={ticket} />
                </Table.Td>
              ))}
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );
};
