/** System health, polled every few seconds. */

import { Badge, Card, SimpleGrid, Stack, Table, Text, Title } from '@mantine/core';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { Instant } from '../../../parts/instant.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';

const systemQuery = queryOptions({
  queryKey: ['admin', 'system'],
  queryFn: ({ signal }) => api.get('/v1/system', { signal }),
  refetchInterval: 5_000,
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
  const t = useT();
  return (
    <Card withBorder padding="sm" component="section" aria-label={name}>
      <Text size="sm">{name}</Text>
      <Text size="xl" fw={700}>
        {value}
      </Text>
      <Badge size="sm" variant="light" color={fine ? 'teal' : 'red'} tt="none">
        {fine ? t('system.healthy') : t('system.unhealthy')}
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
  const t = useT();
  const duration = useDuration();
  const { data, error, refetch } = useQuery(systemQuery);
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const { oldestStartMs, parkedStarts, parkedDeliveries, sealLagMs, workers } = data;
  return (
    <Stack>
      <SimpleGrid cols={{ base: 1, xs: 2, lg: 4 }}>
        <Figure
          name={t('system.startDelay')}
          help={t('system.startDelayHint')}
          value={duration(oldestStartMs)}
          fine={oldestStartMs < 5_000}
        />
        <Figure
          name={t('system.failedStarts')}
          help={t('system.failedStartsHint')}
          value={`${parkedStarts}`}
          fine={parkedStarts === 0}
        />
        <Figure
          name={t('system.failedDeliveries')}
          help={t('system.failedDeliveriesHint')}
          value={`${parkedDeliveries}`}
          fine={parkedDeliveries === 0}
        />
        <Figure
          name={t('system.sealLag')}
          help={t('system.sealLagHint')}
          value={duration(sealLagMs)}
          fine={sealLagMs < 10_000}
        />
      </SimpleGrid>
      <Title order={2} size="h5">
        {t('system.workers')}
      </Title>
      {workers === null ? (
        <Text size="sm">{t('system.temporalUnreachable')}</Text>
      ) : (
        <Table.ScrollContainer minWidth={360} maw={560}>
          <Table fz="sm">
            <Table.Thead>
              <Table.Tr>
                <Table.Th>{t('system.queue')}</Table.Th>
                <Table.Th ta="end">{t('system.count')}</Table.Th>
                <Table.Th>{t('system.lastSeen')}</Table.Th>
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
