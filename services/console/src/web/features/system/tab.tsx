/** What holds the system up, if anything does; read again every few seconds. */
import { Badge, Card, SimpleGrid, Stack, Table, Text, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { durationWords, sayDuration } from '../../parts/duration.ts';
import { Instant } from '../../parts/instant.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { systemQuery } from '../admin/queries.ts';

const said = words({
  starts: ['最久未启动的流程', 'Oldest workflow not started'],
  startsHelp: [
    '超过 5 秒表示 Temporal 不可用；工单照常受理。',
    'Over 5 s means that Temporal is away; tickets are taken all the same.',
  ],
  parked: ['已放弃启动的流程', 'Workflow starts given up'],
  parkedHelp: ['需人工处理：见 intake 日志。', 'A person has to look: the log of intake says why.'],
  letters: ['已放弃的投递', 'Notices given up'],
  lettersHelp: ['在“投递记录”中可重新发送。', 'Send them again under Deliveries.'],
  seal: ['审计封存延迟', 'Lag of the audit seal'],
  sealHelp: ['通常在 2 秒以内。', 'Usually below 2 s.'],
  ok: ['正常', 'Fine'],
  look: ['请检查', 'Look at it'],
  workers: ['工作进程', 'Workers'],
  queue: ['任务队列', 'Task queue'],
  count: ['进程数', 'Processes'],
  seen: ['最近活动', 'Last seen'],
  away: ['Temporal 没有应答。', 'Temporal does not answer.'],
});

const Figure = ({
  name,
  help,
  value,
  fine,
}: {
  name: string;
  help: string;
  value: string;
  fine: boolean;
}) => {
  const w = useWords(said);
  return (
    <Card withBorder padding="sm" component="section" aria-label={name}>
      <Text size="sm">{name}</Text>
      <Text size="xl" fw={700}>
        {value}
      </Text>
      <Badge size="sm" variant="light" color={fine ? 'teal' : 'red'} tt="none">
        {fine ? w.ok : w.look}
      </Badge>
      {fine ? null : (
        <Text size="xs" mt={4}>
          {help}
        </Text>
      )}
    </Card>
  );
};

export const System = () => {
  const w = useWords(said);
  const time = useWords(durationWords);
  const { data, error, refetch } = useQuery(systemQuery);
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const { oldestStartMs, parkedStarts, parkedDeliveries, sealLagMs, workers } = data;
  return (
    <Stack>
      <SimpleGrid cols={{ base: 1, xs: 2, lg: 4 }}>
        <Figure
          name={w.starts}
          help={w.startsHelp}
          value={sayDuration(oldestStartMs, time)}
          fine={oldestStartMs < 5_000}
        />
        <Figure name={w.parked} help={w.parkedHelp} value={`${parkedStarts}`} fine={parkedStarts === 0} />
        <Figure
          name={w.letters}
          help={w.lettersHelp}
          value={`${parkedDeliveries}`}
          fine={parkedDeliveries === 0}
        />
        <Figure
          name={w.seal}
          help={w.sealHelp}
          value={sayDuration(sealLagMs, time)}
          fine={sealLagMs < 10_000}
        />
      </SimpleGrid>
      <Title order={2} size="h5">
        {w.workers}
      </Title>
      {workers === null ? (
        <Text size="sm">{w.away}</Text>
      ) : (
        <Table.ScrollContainer minWidth={360} maw={560}>
          <Table fz="sm">
            <Table.Thead>
              <Table.Tr>
                <Table.Th>{w.queue}</Table.Th>
                <Table.Th ta="end">{w.count}</Table.Th>
                <Table.Th>{w.seen}</Table.Th>
              </Table.Tr>
            </Table.Thead>
            <Table.Tbody>
              {workers.map(({ queue, workers: count, lastSeenAt }) => (
                <Table.Tr key={queue}>
                  <Table.Td>{queue}</Table.Td>
                  <Table.Td ta="end">{count}</Table.Td>
                  <Table.Td>{lastSeenAt ? <Instant at={lastSeenAt} /> : '–'}</Table.Td>
                </Table.Tr>
              ))}
            </Table.Tbody>
          </Table>
        </Table.ScrollContainer>
      )}
    </Stack>
  );
};
