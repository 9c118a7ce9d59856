/** Waves side by side, the rehearsal first: how each stands, and its sites. */
import { Badge, Group, ScrollArea, Stack, Text, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Instant } from '../../parts/instant.tsx';
import { Failed } from '../../parts/state.tsx';
import { useWords } from '../../words/lang.tsx';
import { flowColors } from '../../words/run.ts';
import { waveStateWords } from '../../words/upgrade.ts';
import { words } from '../../words/words.ts';
import { type Upgrade, waveQuery } from './queries.ts';
import { SiteCard } from './site.tsx';

const said = words({
  rehearsal: ['预演', 'Rehearsal'],
  wave: [(n: number) => `第 ${n} 批`, (n: number) => `Wave ${n}`],
  done: [
    (done: number, all: number) => `${done} / ${all} 已升级`,
    (done: number, all: number) => `${done} of ${all} upgraded`,
  ],
  due: ['截止', 'due'],
  later: ['审批通过后分批', 'Waves are made once it is approved'],
});

type Wave = Upgrade['waves'][number];

/** When it should have ended, while it is under way. */
const dueOfWave = (clock: Wave['clock']): number | undefined =>
  clock && clock.endedAt === undefined
    ? Date.parse(clock.startedAt) + clock.pausedMs + clock.plannedMs
    : undefined;

const Column = ({ no, number, wave }: { no: string; number: number; wave?: Wave }) => {
  const w = useWords(said);
  const states = useWords(waveStateWords);
  const { data, error, refetch } = useQuery(waveQuery(no, number));
  const dueAt = dueOfWave(wave?.clock);
  const title = number === 0 ? w.rehearsal : w.wave(number);
  return (
    <Stack component="section" w={232} miw={232} gap="xs" aria-label={title}>
      <Group gap={6}>
        <Title order={2} size="h5">
          {title}
        </Title>
        {wave ? (
          <Badge size="sm" variant="light" color={flowColors[wave.state]} tt="none">
            {states[wave.state]}
          </Badge>
        ) : null}
      </Group>
      {wave ? (
        <Text size="xs" c="dimmed">
          {wave.name} · {w.done(wave.sites.done, wave.sites.total)}
        </Text>
      ) : null}
      {dueAt === undefined ? null : (
        <Text size="xs" c="dimmed">
          {w.due} <Instant at={new Date(dueAt).toISOString()} />
        </Text>
      )}
      {wave?.stopReason ? <Text size="xs">{wave.stopReason}</Text> : null}
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {data?.items.map((site) => (
        <SiteCard key={site.site} site={site} />
      ))}
    </Stack>
  );
};

export const Waves = ({ run: { no, waves } }: { run: Upgrade }) => {
  const w = useWords(said);
  return (
    <ScrollArea viewportProps={{ tabIndex: 0 }}>
      <Group align="flex-start" wrap="nowrap" gap="md">
        <Column no={no} number={0} />
        {waves.map((wave) => (
          <Column key={wave.number} no={no} number={wave.number} wave={wave} />
        ))}
        {waves.length === 0 ? (
          <Text size="sm" c="dimmed">
            {w.later}
          </Text>
        ) : null}
      </Group>
    </ScrollArea>
  );
};
