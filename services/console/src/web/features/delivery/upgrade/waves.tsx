/** The waves side by side, starting with the rehearsal. */

import { Badge, Group, ScrollArea, Stack, Text, Title } from '@mantine/core';
import { shownWaveState } from '@perennial/domain/delivery/upgrade/run/pending/rules';
import { useQuery } from '@tanstack/react-query';
import { useT } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import { flowColors } from '../../../parts/run-colors.ts';
import { Failed } from '../../../parts/state.tsx';
import { type UpgradeDetail, waveQuery } from './queries.ts';
import { SiteCard } from './site.tsx';

type Wave = UpgradeDetail['waves'][number];

/** The due time of a running wave. */
const dueOfWave = (clock: Wave['clock']): number | undefined =>
  clock && clock.endedAt === undefined
    ? Date.parse(clock.startedAt) + clock.pausedMs + clock.plannedMs
    : undefined;

const Column = ({ no, number, wave }: { no: string; number: number; wave?: Wave }) => {
  const t = useT();
  const { data, error, refetch } = useQuery(waveQuery(no, number));
  const dueAt = dueOfWave(wave?.clock);
  const state = wave && shownWaveState(wave);
  const title = number === 0 ? t('upgradePhase.rehearsal') : t('wave.title', { n: number });
  return (
    <Stack component="section" w={232} miw={232} gap="xs" aria-label={title}>
      <Group gap={6}>
        <Title order={2} size="h5">
          {title}
        </Title>
        {state ? (
          <Badge size="sm" variant="light" color={flowColors[state]} tt="none">
            {t(`waveState.${state}`)}
          </Badge>
        ) : null}
      </Group>
      {wave ? (
        <Text size="xs" c="dimmed">
          {wave.name} · {t('wave.progress', { done: wave.sites.done, all: wave.sites.total })}
        </Text>
      ) : null}
      {dueAt === undefined ? null : (
        <Text size="xs" c="dimmed">
          {t('common.due')} <Instant at={new Date(dueAt).toISOString()} />
        </Text>
      )}
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {data?.items.map((site) => (
        <SiteCard key={site.site} site={site} />
      ))}
    </Stack>
  );
};

export const Waves = ({ run: { no, waves } }: { run: UpgradeDetail }) => {
  const t = useT();
  return (
    <ScrollArea viewportProps={{ tabIndex: 0 }}>
      <Group align="flex-start" wrap="nowrap" gap="md">
        <Column no={no} number={0} />
        {waves.map((wave) => (
          <Column key={wave.number} no={no} number={wave.number} wave={wave} />
        ))}
        {waves.length === 0 ? (
          <Text size="sm" c="dimmed">
            {t('wave.emptyHint')}
          </Text>
        ) : null}
      </Group>
    </ScrollArea>
  );
};
