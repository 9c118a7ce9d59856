/** Tickets that wait for the customer to reply or to accept a solution. */

import { Anchor, Badge, Card, Group, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { queries } from '../../api/reporting.ts';
import { useT } from '../../i18n/hooks.ts';
import { Failed, Loading } from '../../parts/state.tsx';
import { useFieldRequests } from '../field-work/index.ts';

type Tickets = NonNullable<ReturnType<typeof useAnswers>['data']>['items'];

const useAnswers = () => useQuery(queries.tickets.due.queryOptions({ state: ['resolved', 'waiting'] }));

/** Leaves out tickets that are on hold for a supplier or a window. */
const awaited = (tickets: Tickets): Tickets =>
  tickets.filter(
    ({ next, clocks }) => next.includes('accept') || clocks.some(({ pause }) => pause?.on === 'customer'),
  );

export const Answers = () => {
  const t = useT();
  const { data, error, refetch } = useAnswers();
  const requests = useFieldRequests();
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const tickets = awaited(data.items);
  if (tickets.length + requests.length === 0)
    return (
      <Text size="sm" c="dimmed">
        {t('portal.nothingToAnswer')}
      </Text>
    );
  return (
    <Stack gap="sm">
      {requests}
      {tickets.map(({ no, title, state }) => (
        <Card key={no} withBorder padding="sm" component="article" aria-label={`${no} ${title}`}>
          <Group gap="xs">
            <Anchor component={Link} to={`/tickets/${no}`} fw={600} size="sm" data-row>
              {no}
            </Anchor>
            <Badge size="sm" color="orange" variant="light" tt="none">
              {state === 'resolved' ? t('portal.confirmSolution') : t('portal.awaitingReply')}
            </Badge>
          </Group>
          <Text size="sm">{title}</Text>
        </Card>
      ))}
    </Stack>
  );
};
