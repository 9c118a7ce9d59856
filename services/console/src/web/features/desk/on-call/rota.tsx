/** One rota: who is on call now and next, its gaps, and the coming shifts. */
import { Alert, Badge, Group, SimpleGrid, Stack, Table, Text } from '@mantine/core';
import type { OnCallSchedule, OnCallShift } from '@perennial/client/client';
import { onCallMessages } from '@perennial/messages/desk/on-call';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Instant, useInstant } from '../../../parts/instant.tsx';
import { Section } from '../../../parts/section.tsx';
import { CancelButton, OverrideButton, SwapButton } from './actions.tsx';

const maxGaps = 2;

const Who = ({ person, large }: { person: string | undefined; large?: true }) => {
  const s = useMessages(onCallMessages);
  const me = useMe();
  const nameOf = useNameOf();
  return (
    <Group gap={6}>
      <Text span fz={large ? 'lg' : 'sm'} fw={large ? 600 : 400} translate={person ? 'no' : undefined}>
        {nameOf('people', person) ?? s('onCall.nobody')}
      </Text>
      {person === me.id ? (
        <Badge size="sm" variant="light">
          {s('onCall.you')}
        </Badge>
      ) : null}
    </Group>
  );
};

const Duty = ({ label, shift, when }: { label: string; shift: OnCallShift; when: string | undefined }) => (
  <Stack gap={2} p="sm" bg="var(--chrome)" bdrs="md">
    <Text size="xs" c="dimmed">
      {label}
    </Text>
    <Who large person={shift.person} />
    <Text size="sm" c="dimmed">
      {when}
    </Text>
  </Stack>
);

export const Rota = ({ schedule }: { schedule: OnCallSchedule }) => {
  const t = useT();
  const s = useMessages(onCallMessages);
  const me = useMe();
  const nameOf = useNameOf();
  const time = useInstant();
  const { id, name, people, shifts, gaps } = schedule;
  const [current] = shifts;
  if (!current) return null;
  const next = shifts.find(({ person }) => person !== current.person);
  const own = shifts.find(({ person }) => person === me.id);
  const mayChange = me.can('register.write') || people.includes(me.id) || own !== undefined;
  const actions = (
    <>
      <SwapButton schedule={schedule} />
      <OverrideButton rota={id} period={own ?? current} label={s('onCall.override')} />
    </>
  );
  return (
    <Section title={name} isName actions={mayChange ? actions : null}>
      <SimpleGrid cols={{ base: 1, xs: 2 }} spacing="sm">
        <Duty
          label={s('onCall.now')}
          shift={current}
          when={next && s('onCall.until', { time: time(next.from) })}
        />
        {next ? (
          <Duty label={s('onCall.next')} shift={next} when={s('onCall.from', { time: time(next.from) })} />
        ) : null}
      </SimpleGrid>
      {gaps.slice(0, maxGaps).map((gap) => (
        <Alert
          key={gap.from}
          role="note"
          color="orange"
          p="sm"
          icon={<IconAlertTriangle size={18} stroke={1.75} aria-hidden />}
        >
          <Group justify="space-between" gap="xs">
            <div>
              <Text size="sm" fw={600}>
                {s('onCall.gap', { reason: gap.reason, person: nameOf('people', gap.person) ?? '' })}
              </Text>
              <Text size="sm">{s('onCall.gapPeriod', { from: time(gap.from), to: time(gap.to) })}</Text>
            </div>
            {mayChange ? <OverrideButton rota={id} period={gap} label={s('onCall.cover')} /> : null}
          </Group>
        </Alert>
      ))}
      <Table.ScrollContainer
        minWidth={0}
        maxHeight={360}
        scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}
      >
        <Table fz="sm" verticalSpacing={6} stickyHeader>
          <Table.Thead>
            <Table.Tr>
              {[t('common.person'), s('onCall.start'), s('onCall.end')].map((heading) => (
                <Table.Th key={heading}>{heading}</Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {shifts.map(({ from, to, person, override }) => (
              <Table.Tr key={from}>
                <Table.Td miw={90}>
                  <Group gap={6}>
                    <Who person={person} />
                    {override ? (
                      <Badge size="sm" variant="light" color="gray">
                        {s('onCall.overrideBadge')}
                      </Badge>
                    ) : null}
                    {override && mayChange ? <CancelButton rota={id} override={override} /> : null}
                  </Group>
                </Table.Td>
                <Table.Td>
                  <Instant at={from} />
                </Table.Td>
                <Table.Td>
                  <Instant at={to} />
                </Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      </Table.ScrollContainer>
    </Section>
  );
};
