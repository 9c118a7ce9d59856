/** Why a clock is due when it is due: every stretch that counted, paused or was closed, adding up to the elapsed time. */
import { Table, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { durationWords, sayDuration } from '../../../parts/duration.ts';
import { Instant } from '../../../parts/instant.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { useLang, useWords } from '../../../words/lang.tsx';
import { words } from '../../../words/words.ts';
import { type ExplainedClock, explanationQuery } from '../queries.ts';

const said = words({
  from: ['从', 'From'],
  to: ['到', 'To'],
  why: ['说明', 'Why'],
  counted: ['计入', 'Counted'],
  total: ['累计', 'In all'],
  open: ['工作时间', 'open hours'],
  paused: ['暂停', 'paused'],
  closed: ['非工作时间', 'closed'],
  ahead: ['尚未经过', 'still ahead'],
});

type Entry = ExplainedClock['entries'][number];

export const Explanation = ({ no, clock }: { no: string; clock: string }) => {
  const w = useWords(said);
  const time = useWords(durationWords);
  const { lang } = useLang();
  const { data, error, refetch } = useQuery(explanationQuery(no, clock));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  const [found] = data?.clocks ?? [];
  if (!found) return <Loading />;
  const named = ({ name, nameZh }: { name?: string; nameZh?: string }): string | undefined =>
    lang === 'zh-CN' ? (nameZh ?? name) : (name ?? nameZh);
  const why = ({ kind, window, pause, closed }: Entry): string => {
    if (kind === 'paused') return [w.paused, pause?.reason].filter(Boolean).join('：');
    if (kind === 'closed') return (closed && 'name' in closed && named(closed)) || w.closed;
    return (window && named(window)) || w.open;
  };
  return (
    <Table.ScrollContainer minWidth={420}>
      <Table fz="xs" verticalSpacing={4}>
        <Table.Thead>
          <Table.Tr>
            {[w.from, w.to, w.why, w.counted, w.total].map((title) => (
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
                    ({w.ahead})
                  </Text>
                ) : null}
              </Table.Td>
              <Table.Td>{entry.countedMs === 0 ? '–' : sayDuration(entry.countedMs, time)}</Table.Td>
              <Table.Td>{sayDuration(entry.totalMs, time)}</Table.Td>
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );
};
