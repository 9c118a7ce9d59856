/** The due times of open tickets that a calendar change moves. */

import { Stack, Table, Text } from '@mantine/core';
import type { CalendarResult } from '@perennial/client/client';
import { useQuery } from '@tanstack/react-query';
import { useClockName, useT } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { impactQuery } from './queries.ts';

export const ImpactTable = ({
  impact: { items = [], totals },
}: {
  impact: Pick<CalendarResult, 'items' | 'totals'>;
}) => {
  const t = useT();
  const clockName = useClockName();
  if (!totals || items.length === 0) return <Text size="sm">{t('calendarImpact.empty')}</Text>;
  return (
    <Stack gap="xs">
      <Text size="sm">
        {t('calendarImpact.totals', {
          tickets: totals.tickets,
          later: totals.later,
          earlier: totals.earlier,
        })}
      </Text>
      <Table.ScrollContainer minWidth={420} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
        <Table fz="sm" verticalSpacing={4}>
          <Table.Thead>
            <Table.Tr>
              {[
                t('calendarImpact.ticket'),
                t('calendarImpact.clock'),
                t('calendarImpact.before'),
                t('calendarImpact.after'),
              ].map((name) => (
                <Table.Th key={name}>{name}</Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {items.map(({ ticket, clock, oldDueAt, newDueAt }) => (
              <Table.Tr key={`${ticket} ${clock}`}>
                <Table.Td>
                  <SubjectLink type="ticket" id={ticket} />
                </Table.Td>
                <Table.Td>{clockName(clock)}</Table.Td>
                <Table.Td>{oldDueAt === null ? '–' : <Instant at={oldDueAt} />}</Table.Td>
                <Table.Td>{newDueAt === null ? '–' : <Instant at={newDueAt} />}</Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      </Table.ScrollContainer>
    </Stack>
  );
};

/** The impact of the calendar's last change. */
export const LastImpact = ({ id }: { id: string }) => {
  const { data, error, refetch } = useQuery(impactQuery(id));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  return data ? <ImpactTable impact={data} /> : <Loading />;
};
