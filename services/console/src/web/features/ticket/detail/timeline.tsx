/** The ticket's timeline, newest first. */

import { Badge, Box, Group, Paper, Stack, Text } from '@mantine/core';
import { eventText } from '@perennial/i18n/notice';
import { useQuery } from '@tanstack/react-query';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { type TicketDetail, type TimelineEvent, timelineQuery } from '../queries.ts';
import { useNamesOn } from './names.ts';

/** Messages get a border, to set them apart from status events. */
const speaks = ({ kind }: TimelineEvent): boolean =>
  ['opened', 'responded', 'update-posted', 'message-received', 'note-added'].includes(kind);

export const Stream = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const locale = useLocale();
  const nameOf = useNamesOn(ticket.no);
  const { data, error, refetch } = useQuery(timelineQuery(ticket.no));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const named = ({ actor, ...event }: TimelineEvent): TimelineEvent => ({
    ...event,
    actor: {
      ...actor,
      name: nameOf('people', actor.id) ?? (actor.kind === 'system' ? t('role.system') : t('timeline.api')),
    },
  });
  return (
    <Stack gap="xs" component="section" aria-label={t('timeline.title')}>
      {data
        .map(named)
        .reverse()
        .map((event) => (
          <Paper key={event.seq} withBorder={speaks(event)} p={speaks(event) ? 'sm' : 4}>
            <Group gap="xs">
              <Text size="xs" c="dimmed">
                <Instant at={event.at} /> · {event.actor.name}
              </Text>
              {event.visibility === 'internal' ? (
                <Badge size="xs" variant="light" color="gray">
                  {t('timeline.internal')}
                </Badge>
              ) : null}
            </Group>
            <Box fz="sm" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
              {eventText(event, ticket, locale, nameOf)}
            </Box>
          </Paper>
        ))}
    </Stack>
  );
};
