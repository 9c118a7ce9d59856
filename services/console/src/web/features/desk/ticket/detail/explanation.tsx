/** The calculation of a due time: each counted, paused and non-business period. */

import { Table, Text } from '@mantine/core';
import { localName, type Named } from '@perennial/messages/format/name';
import { useQuery } from '@tanstack/react-query';
import { useLocale, useT } from '../../../../i18n/hooks.ts';
import { useDuration } from '../../../../parts/duration.ts';
import { Instant } from '../../../../parts/instant.tsx';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { type ClockExplanation, explanationQuery } from '../queries.ts';

type Entry = ClockExplanation['entries'][number];

export const Explanation = ({ no, clock }: { no: string; clock: string }) => {
  const t = useT();
  const duration = useDuration();
  const locale = useLocale();
  const { data, error, refetch } = useQuery(explanationQuery(no, clock));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  const [found] = data?.clocks ?? [];
  if (!found) return <Loading />;
  const named = (one: Named): string | undefined => localName(one, locale);
  const why = ({ kind, window, pause, closed }: Entry): string => {
    if (kind === 'paused') return [t('slaBreakdown.paused'), pause?.reason].filter(Boolean).join(' · ');
    if (kind === 'closed')
      return (closed && 'name' in closed && named(closed)) || t('slaBreakdown.outsideHours');
    return (window && named(window)) || t('slaBreakdown.businessHours');
  };
  return (
    <Table.ScrollContainer minWidth={420}>
      <Table fz="xs" verticalSpacing={4}>
        <Table.Thead>
          <Table.Tr>
            {[
              t('common.from'),
              t('common.to'),
              t('slaBreakdown.period'),
              t('slaBreakdown.counted'),
              t('slaBreakdown.total'),
            ].map((title) => (
              <Table.Th key={title}>{title}</Table.Th>
            ))}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {found.entries.map((entry) => (
            <Table.Tr key={entry.from}>
              <Table.Td>
                <Instant at={entry.from} />
              </Table.Td>
              <Table.Td>
                <Instant at={entry.to} />
              </Table.Td>
              <Table.Td>
                {why(entry)}
                {entry.ahead ? (
                  <Text span size="xs" c="dimmed">
                    {' '}
                    ({t('slaBreakdown.upcoming')})
                  </Text>
                ) : null}
              </Table.Td>
              <Table.Td>{entry.countedMs === 0 ? '–' : duration(entry.countedMs)}</Table.Td>
              <Table.Td>{duration(entry.totalMs)}</Table.Td>
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );
};
