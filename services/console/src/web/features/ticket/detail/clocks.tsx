import { Badge, Button, Card, Collapse, Group, Stack, Text } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useClockName, useT } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import type { TicketDetail } from '../queries.ts';
import { useTimeLeft } from '../time-left.ts';
import { Explanation } from './explanation.tsx';

const colors = { running: 'teal', paused: 'gray', met: 'teal', breached: 'red', cancelled: 'gray' } as const;

type Clock = TicketDetail['clocks'][number];

/** The remaining time of such a clock is meaningless. */
const isOver = ({ state }: Clock): boolean => state === 'met' || state === 'cancelled';

const ClockCard = ({ no, clock }: { no: string; clock: Clock }) => {
  const t = useT();
  const timeLeft = useTimeLeft();
  const clockName = useClockName();
  const [open, { toggle }] = useDisclosure();
  return (
    <Card withBorder padding="xs" component="section" aria-label={clockName(clock.name)}>
      <Group justify="space-between">
        <Text size="sm" fw={600}>
          {clockName(clock.name)}
        </Text>
        <Badge size="sm" variant="light" color={colors[clock.state]} tt="none">
          {t(`clockState.${clock.state}`)}
        </Badge>
      </Group>
      <Group justify="space-between" gap="xs">
        <Text size="xs" c="dimmed">
          {isOver(clock) ? null : timeLeft(clock)}
          {isOver(clock) || clock.dueAt === null ? null : ' · '}
          {clock.dueAt === null ? null : (
            <>
              {t('common.due')} <Instant at={clock.dueAt} />
            </>
          )}
        </Text>
        <Button variant="subtle" size="compact-xs" onClick={toggle} aria-expanded={open}>
          {t('sla.breakdown')}
        </Button>
      </Group>
      {clock.provisional ? (
        <Text size="xs" fw={600}>
          {t('sla.provisional', { years: clock.missingHolidayYears?.join(', ') ?? '' })}
        </Text>
      ) : null}
      <Collapse expanded={open}>{open ? <Explanation no={no} clock={clock.name} /> : null}</Collapse>
    </Card>
  );
};

/** Open clocks first, by remaining time. */
const byUrgency = (a: Clock, b: Clock): number =>
  Number(isOver(a)) - Number(isOver(b)) || a.remainingMs - b.remainingMs;

export const Clocks = ({ ticket }: { ticket: TicketDetail }) => (
  <Stack gap="xs">
    {ticket.clocks.toSorted(byUrgency).map((clock) => (
      <ClockCard key={`${clock.name} ${clock.startedAt}`} no={ticket.no} clock={clock} />
    ))}
  </Stack>
);
