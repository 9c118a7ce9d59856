/** A site's maintenance windows and change freezes in the coming weeks. */

import { Box, Group, Select, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useEntries } from '../../../api/directory.ts';
import { useLocalized, useT } from '../../../i18n/hooks.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { type DayLine, dayLines } from './day-lines.ts';
import { windowsQuery } from './queries.ts';
import classes from './windows.module.css';

const days = 42;
/** A span narrower than this percentage of a day shows only its times. */
const shortest = 16;

const { useSearch, useNavigate } = getRouteApi('/upgrades');

const Line = ({ line: { day, spans } }: { line: DayLine }) => {
  const t = useT();
  const localized = useLocalized();
  return (
    <Group gap="sm" wrap="nowrap" component="li">
      <Text size="xs" w={80} style={{ flexShrink: 0 }}>
        {day}
      </Text>
      <Box className={classes.day}>
        {spans.map(({ kind, from, to, start, width, name }) => {
          const text = `${from}–${to} ${kind === 'freeze' && name ? localized(name) : t(`fleet.${kind}`)}`;
          const isShort = width < shortest;
          return (
            <Box
              key={`${kind} ${from}`}
              className={classes.span}
              data-kind={kind}
              style={{ left: `${start}%`, width: `${width}%` }}
              title={text}
            >
              <span>{isShort ? `${from}–${to}` : text}</span>
            </Box>
          );
        })}
      </Box>
    </Group>
  );
};

const Calendar = ({ site }: { site: string }) => {
  const t = useT();
  const { data, error, refetch } = useQuery(windowsQuery(site, days));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  return (
    <>
      <Group gap="md">
        <Text size="sm" c="dimmed">
          {t('fleet.timeZone', { zone: data.timeZone })}
        </Text>
        {(['window', 'freeze'] as const).map((kind) => (
          <Text key={kind} size="sm" className={classes.key} data-kind={kind}>
            {t(`fleet.${kind}`)}
          </Text>
        ))}
      </Group>
      <Stack component="ol" gap={4} m={0} p={0}>
        {dayLines(data).map((line) => (
          <Line key={line.day} line={line} />
        ))}
      </Stack>
    </>
  );
};

export const Windows = () => {
  const t = useT();
  const sites = useEntries('sites');
  const { site } = useSearch();
  const navigate = useNavigate();
  const shown = sites.find(({ id }) => id === site) ?? sites[0];
  if (!shown) return <Empty title={t('fleet.noSites')} />;
  return (
    <Stack>
      <Select
        size="xs"
        w={240}
        aria-label={t('common.site')}
        allowDeselect={false}
        value={shown.id}
        data={sites.map(({ id, name }) => ({ value: id, label: name }))}
        onChange={(id) => void navigate({ search: { tab: 'windows', ...(id ? { site: id } : {}) } })}
      />
      <Calendar site={shown.id} />
    </Stack>
  );
};
