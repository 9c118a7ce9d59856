/** What the vendor waits for: a solution to be accepted or refused, a question to be answered. */
import { Anchor, Badge, Card, Group, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { queries } from '../../api/reporting.ts';
import { Failed, Loading } from '../../parts/state.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';

const said = words({
  none: ['没有需要您答复的工单。', 'No ticket waits for your answer.'],
  resolved: ['请确认解决方案，或说明为何仍未解决', 'Accept the solution, or say why it does not hold'],
  waiting: ['等待您的答复', 'Waits for your answer'],
});

type Tickets = NonNullable<ReturnType<typeof useAnswers>['data']>['items'];

const useAnswers = () => useQuery(queries.tickets.due.queryOptions({ state: ['resolved', 'waiting'] }));

/** A ticket may also wait for a supplier or a window: that is not the customer's to end. */
const awaited = (tickets: Tickets): Tickets =>
  tickets.filter(
    ({ next, clocks }) => next.includes('accept') || clocks.some(({ pause }) => pause?.on === 'customer'),
  );

export const Answers = () => {
  const w = useWords(said);
  const { data, error, refetch } = useAnswers();
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const tickets = awaited(data.items);
  if (tickets.length === 0)
    return (
      <Text size="sm" c="dimmed">
        {w.none}
      </Text>
    );
  return (
    <Stack gap="sm">
      {tickets.map(({ no, title, state }) => (
        <Card key={no} withBorder padding="sm" component="article" aria-label={`${no} ${title}`}>
          <Group gap="xs">
            <Anchor component={Link} to={`/tickets/${no}`} fw={600} size="sm" data-row>
              {no}
            </Anchor>
            <Badge size="sm" color="orange" variant="light" tt="none">
              {state === 'resolved' ? w.resolved : w.waiting}
            </Badge>
          </Group>
          <Text size="sm">{title}</Text>
        </Card>
      ))}
    </Stack>
  );
};
