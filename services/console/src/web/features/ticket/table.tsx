import { Anchor, Table, Text } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useNameOf } from '../../api/directory.ts';
import type { Answers } from '../../api/reporting.ts';
import { useT } from '../../i18n/hooks.ts';
import { LevelBadge } from '../../parts/level-badge.tsx';
import { ClockChip } from './clock-chip.tsx';

type Ticket = Answers['tickets']['due']['items'][number];
const columns = ['number', 'level', 'timeLeft', 'title', 'state', 'customer', 'module', 'assignee'] as const;
type Column = (typeof columns)[number];

const Cell = ({ column, ticket }: { column: Column; ticket: Ticket }) => {
  const t = useT();
  const nameOf = useNameOf();
  switch (column) {
    case 'number':
      return (
        <Anchor component={Link} to={`/tickets/${ticket.no}`} size="sm" fw={600} data-row>
          {ticket.no}
        </Anchor>
      );
    case 'level':
      return <LevelBadge level={ticket.level} />;
    case 'title':
      return (
        <Text size="sm" lineClamp={1} title={ticket.title} miw={160}>
          {ticket.title}
        </Text>
      );
    case 'timeLeft':
      return <ClockChip ticket={ticket} />;
    case 'state':
      return t(`ticketState.${ticket.state}`);
    case 'customer':
      return nameOf('customers', ticket.customer);
    case 'module':
      return nameOf('modules', ticket.module);
    case 'assignee':
      return nameOf('people', ticket.assignee);
  }
};

type Props = { tickets: readonly Ticket[]; without?: readonly Column[] };

export const TicketTable = ({ tickets, without = [] }: Props) => {
  const t = useT();
  const shown = columns.filter((column) => !without.includes(column));
  return (
    <Table.ScrollContainer minWidth={480}>
      <Table verticalSpacing={6} highlightOnHover>
        <Table.Thead>
          <Table.Tr>
            {shown.map((column) => (
              <Table.Th key={column}>{t(`common.${column}`)}</Table.Th>
            ))}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {tickets.map((ticket) => (
            <Table.Tr key={ticket.no}>
              {shown.map((column) => (
                <Table.Td key={column} fz="sm" data-whole={column === 'title' ? undefined : true}>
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
