/** Which promises of open tickets move with a calendar, from when to when. */
import { Stack, Table, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Instant } from '../../parts/instant.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { SubjectLink } from '../../parts/subject-link.tsx';
import { useClockName } from '../../words/clocks.ts';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { type Impact, impactQuery } from './queries.ts';

const said = words({
  ticket: ['工单', 'Ticket'],
  clock: ['承诺', 'Promise'],
  before: ['原到期时间', 'Was due'],
  after: ['新到期时间', 'Is due'],
  none: ['没有未关闭工单的时限因此变化。', 'No open ticket is due at another time.'],
  totals: [
    (tickets: number, later: number, earlier: number) =>
      `涉及 ${tickets} 个工单：${later} 项承诺推迟，${earlier} 项提前`,
    (tickets: number, later: number, earlier: number) =>
      `${tickets} tickets: ${later} promises due later, ${earlier} sooner`,
  ],
});

export const ImpactTable = ({ impact: { items, totals } }: { impact: Impact }) => {
  const w = useWords(said);
  const clockName = useClockName();
  if (items.length === 0) return <Text size="sm">{w.none}</Text>;
  return (
    <Stack gap="xs">
      <Text size="sm">{w.totals(totals.tickets, totals.later, totals.earlier)}</Text>
      <Table.ScrollContainer minWidth={420} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
        <Table fz="sm" verticalSpacing={4}>
          <Table.Thead>
            <Table.Tr>
              {[w.ticket, w.clock, w.before, w.after].map((name) => (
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

/** Of the last change of this calendar. */
export const LastImpact = ({ id }: { id: string }) => {
  const { data, error, refetch } = useQuery(impactQuery(id));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  return data ? <ImpactTable impact={data} /> : <Loading />;
};
