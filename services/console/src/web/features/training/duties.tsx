/** On the portal's home page: what the user has to read, learn or answer. Empty if there is nothing. */
import { Group, Paper, Stack, Text, Title } from '@mantine/core';
import { surveyMessages } from '@perennial/features/survey/messages';
import { trainingPages } from '@perennial/features/training/messages';
import { isOwed } from '@perennial/features/training/rules';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../api/client.ts';
import { useMe } from '../../api/me.ts';
import { useMessages } from '../../i18n/hooks.ts';
import { TextLink } from '../../parts/links.tsx';
import { dayOf, StandingBadge, standingsQuery, useStandingText } from '../../parts/standings.tsx';
import { ItemLink } from './item-link.tsx';

export const Duties = () => {
  const s = useMessages(trainingPages);
  const v = useMessages(surveyMessages);
  const { id } = useMe();
  const textOf = useStandingText();
  const owed =
    useQuery(standingsQuery({ person: id })).data?.items.filter(({ state }) => isOwed(state)) ?? [];
  const { data } = useQuery({
    queryKey: ['surveys', 'newest'],
    queryFn: ({ signal }) => api.get('/v1/surveys', { query: { limit: 10 }, signal }),
  });
  const surveys = data?.items.filter(({ mayAnswer }) => mayAnswer) ?? [];
  if (owed.length + surveys.length === 0) return null;
  return (
    <>
      <Title order={2} size="h5">
        {s('duties')}
      </Title>
      <Paper withBorder p="sm">
        <Stack gap="sm">
          {surveys.map(({ no, kind, closesAt }) => (
            <div key={no}>
              <TextLink to="/surveys/$no" params={{ no }} size="sm">
                {v(`title.${kind}`)}
              </TextLink>
              <Text size="xs" c="dimmed">
                {s('dueBy', { date: dayOf(closesAt) })}
              </Text>
            </div>
          ))}
          {owed.slice(0, 8).map((one) => (
            <Group key={one.item} justify="space-between" wrap="nowrap">
              <div>
                <ItemLink {...one} />
                <Text size="xs" c="dimmed">
                  {textOf(one)}
                </Text>
              </div>
              <StandingBadge state={one.state} />
            </Group>
          ))}
          {owed.length > 8 ? (
            <TextLink to="/training" search={{ tab: 'mine' }} size="sm">
              {s('tab.mine')}
            </TextLink>
          ) : null}
        </Stack>
      </Paper>
    </>
  );
};
