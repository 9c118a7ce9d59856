import { Badge, Group, Progress, Text, UnstyledButton } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconInfoCircle } from '@tabler/icons-react';
import { useClockName, useT } from '../../../../i18n/hooks.ts';
import { Dialog } from '../../../../parts/dialog.tsx';
import { When } from '../../../../parts/instant.tsx';
import { colorOf } from '../clock-chip.tsx';
import { icon } from '../look.ts';
import type { TicketDetail } from '../queries.ts';
import { useTimeLeft } from '../time-left.ts';
import { Explanation } from './explanation.tsx';
import { Section } from './section.tsx';

const colors = { running: 'teal', paused: 'gray', met: 'green', breached: 'red', cancelled: 'gray' } as const;

type Clock = TicketDetail['clocks'][number];

const isOver = ({ state, stoppedAt }: Clock): boolean => state === 'cancelled' || stoppedAt !== undefined;

const ClockRow = ({ no, clock }: { no: string; clock: Clock }) => {
  const t = useT();
  const timeLeft = useTimeLeft();
  const name = useClockName()(clock.name);
  const [opened, { open, close }] = useDisclosure();
  const { state, dueAt, elapsedMs, targetMs } = clock;
  return (
    <section aria-label={name}>
      <Group gap={0} wrap="nowrap">
        <Text size="sm" fw={isOver(clock) ? 400 : 550}>
          {name}
        </Text>
        <UnstyledButton
          c="dimmed"
          p={5}
          lh={0}
          mr="auto"
          aria-label={t('sla.breakdown')}
          title={t('sla.breakdown')}
          aria-haspopup="dialog"
          onClick={open}
        >
          <IconInfoCircle {...icon} size={14} />
        </UnstyledButton>
        <Badge size="sm" variant="light" color={state === 'running' ? colorOf(clock) : colors[state]}>
          {state === 'running' || state === 'breached' ? timeLeft(clock) : t(`clockState.${state}`)}
        </Badge>
      </Group>
      {isOver(clock) ? null : (
        <Group gap="xs" wrap="nowrap">
          <Progress
            flex={1}
            size={4}
            aria-label={name}
            value={Math.min(100, (elapsedMs / targetMs) * 100)}
            color={state === 'paused' ? 'gray' : colorOf(clock)}
          />
          <Text size="xs" c="dimmed">
            {dueAt === null ? timeLeft(clock) : <When at={dueAt} />}
          </Text>
        </Group>
      )}
      {clock.provisional ? (
        <Text size="xs" fw={600}>
          {t('sla.provisional', { years: clock.missingHolidayYears?.join(', ') ?? '' })}
        </Text>
      ) : null}
      <Dialog opened={opened} onClose={close} title={name} size="lg">
        <Explanation no={no} clock={clock.name} />
      </Dialog>
    </section>
  );
};

/** Open clocks first, by remaining time. */
const byUrgency = (a: Clock, b: Clock): number =>
  Number(isOver(a)) - Number(isOver(b)) || a.remainingMs - b.remainingMs;

export const Clocks = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  return ticket.clocks.length === 0 ? null : (
    <Section title={t('ticket.clocks')}>
      {ticket.ownTargets ? (
        <Text size="xs" c="dimmed">
          {t('ticket.ownTargets')}
        </Text>
      ) : null}
      {ticket.clocks.toSorted(byUrgency).map((clock) => (
        <ClockRow key={`${clock.name} ${clock.startedAt}`} no={ticket.no} clock={clock} />
      ))}
    </Section>
  );
};

/** The most urgent clock, for narrow screens, where the side panel is below the conversation. */
export const NextDeadline = ({ ticket }: { ticket: TicketDetail }) => {
  const timeLeft = useTimeLeft();
  const clockName = useClockName();
  const [clock] = ticket.clocks.filter((one) => !isOver(one) && one.dueAt !== null).sort(byUrgency);
  return clock && ticket.next.length > 0 ? (
    <Badge size="sm" variant="light" color={colorOf(clock)} hiddenFrom="md">
      {clockName(clock.name)} · {timeLeft(clock)}
    </Badge>
  ) : null;
};
