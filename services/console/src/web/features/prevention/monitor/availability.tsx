/** Availability by site. Each figure links to the intervals behind it. */
import { Badge, Button, Group, Stack, Text } from '@mantine/core';
import type { Availability, SiteAvailability, StateInterval } from '@perennial/client/client';
import { monitorPages } from '@perennial/features/prevention/monitor/messages';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { type Column, DataTable } from '../../../parts/data-table.tsx';
import { useDuration } from '../../../parts/duration.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { useReasonField } from './edit.tsx';
import {
  AvailabilityText,
  PeriodSelect,
  StateBadge,
  TicketLink,
  Timeline,
  useAvailabilityText,
  worstFirst,
} from './parts.tsx';
import { rangeQuery, useLive, useNavigate, useSearch } from './queries.ts';

const shownIntervals = 300;

const Target = ({ target, met }: Pick<Availability, 'target' | 'met'>) => {
  const s = useMessages(monitorPages);
  if (target === undefined) return null;
  return (
    <Group gap="xs" wrap="nowrap">
      {`${target} %`}
      {met === undefined ? null : (
        <Badge variant="light" color={met ? 'gray' : 'red'} tt="none" miw="max-content">
          {s(met ? 'met' : 'missed')}
        </Badge>
      )}
    </Group>
  );
};

/** The failed monitors of a time that was down, and the false alarms of any other. */
const Causes = ({ of, interval: { from, to, state } }: { of: SiteAvailability; interval: StateInterval }) => {
  const s = useMessages(monitorPages);
  const { can } = useMe();
  const reasonField = useReasonField();
  const overlaps = (one: { from: string; to?: string | undefined }): boolean =>
    Date.parse(one.from) < Date.parse(to) && Date.parse(from) < Date.parse(one.to ?? to);
  if (state !== 'down')
    return of.falseAlarms
      .filter(overlaps)
      .map((one) => <div key={`${one.monitor} ${one.from}`}>{s('falseAlarmOf', one)}</div>);
  const failures = can('availability.correct') ? of.failures.filter(overlaps) : [];
  return (
    <Group gap="xs">
      {of.outages.filter(overlaps).map(({ from, monitors, ticket }) => (
        <div key={`${from} ${monitors}`}>
          {monitors.join(', ')} <TicketLink no={ticket} />
        </div>
      ))}
      {failures.map(({ monitor, name, from, to }) => (
        <DialogButton
          key={`${monitor} ${from}`}
          size="compact-xs"
          label={failures.length > 1 ? `${s('falseAlarm')} · ${name}` : s('falseAlarm')}
          intro={<Text size="sm">{s('falseAlarmIntro', { name })}</Text>}
          form={{ fields: [reasonField], bodyOf: ({ reason = '' }) => ({ reason }) }}
          send={({ reason }) =>
            api.post('/v1/sites/{id}/monitors/{monitor}/false-alarm', {
              params: { id: of.site, monitor },
              body: { at: new Date((Date.parse(from) + Date.parse(to)) / 2).toISOString(), reason },
            })
          }
          changes={[]}
        />
      ))}
    </Group>
  );
};

const SiteIntervals = ({ site: id, period }: { site: string; period: string }) => {
  const s = useMessages(monitorPages);
  const duration = useDuration();
  const { view } = useSearch();
  const navigate = useNavigate();
  const { data, error, refetch } = useLive(['availability', id, period], (options) =>
    api.get('/v1/sites/{id}/availability', { ...options, params: { id }, query: rangeQuery(period) }),
  );
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const wanted = data.intervals.filter(({ state }) => (view ?? state) === state).toReversed();
  return (
    <Section title={data.name} isName actions={<Target {...data} />}>
      <Text fz={20} fw={600}>
        <AvailabilityText of={data} />
      </Text>
      <Timeline intervals={data.intervals} />
      <Group gap={6}>
        {[undefined, ...worstFirst].map((state) => (
          <Button
            key={state ?? ''}
            size="compact-sm"
            variant={state === view ? 'light' : 'default'}
            aria-pressed={state === view}
            onClick={() => void navigate({ search: (old) => ({ ...old, view: state }), replace: true })}
          >
            {state ? `${s('state', { state })} · ${duration(data[`${state}Ms`])}` : s('all')}
          </Button>
        ))}
      </Group>
      <DataTable
        query={{ data: { items: wanted.slice(0, shownIntervals) } }}
        keyOf={({ from }) => from}
        none={s('noIntervals')}
        columns={[
          [s('status'), ({ state }) => <StateBadge state={state} />],
          [s('from'), ({ from }) => <Instant at={from} />],
          [s('to'), ({ to }) => <Instant at={to} />],
          [s('duration'), ({ from, to }) => duration(Date.parse(to) - Date.parse(from))],
          [s('cause'), (interval) => <Causes of={data} interval={interval} />],
        ]}
      />
      {wanted.length > shownIntervals ? (
        <Text size="xs" c="dimmed">
          {s('firstOf', { n: shownIntervals, total: wanted.length })}
        </Text>
      ) : null}
    </Section>
  );
};

const SiteFigures = ({ period }: { period: string }) => {
  const s = useMessages(monitorPages);
  const duration = useDuration();
  const textOf = useAvailabilityText();
  const query = useLive(['availability', period], (options) =>
    api.get('/v1/availability', { ...options, query: rangeQuery(period) }),
  );
  const link = ({ site }: Availability, text: string, view?: string) => (
    <TextLink to="/prevention" search={{ tab: 'availability', site, period, view }} size="sm">
      {text}
    </TextLink>
  );
  return (
    <DataTable
      query={query}
      keyOf={({ site }) => site}
      none={s('noSites')}
      how={s('noAvailabilityHow')}
      columns={[
        [s('site'), ({ name }) => name],
        [s('availability'), (row) => link(row, textOf(row))],
        [s('target'), (row) => <Target {...row} />],
        ...(['down', 'degraded', 'maintenance', 'unknown'] as const).map(
          (state): Column<Availability> => [
            s('state', { state }),
            (row) => (row[`${state}Ms`] > 0 ? link(row, duration(row[`${state}Ms`]), state) : '–'),
          ],
        ),
      ]}
    />
  );
};

export const AvailabilityTab = () => {
  const s = useMessages(monitorPages);
  const { site, period = '720h' } = useSearch();
  return (
    <Stack>
      <Group gap="md">
        <PeriodSelect period={period} />
        {site === undefined ? null : (
          <TextLink to="/prevention" search={{ tab: 'availability', period }} size="sm">
            {s('backToSites')}
          </TextLink>
        )}
      </Group>
      {site === undefined ? <SiteFigures period={period} /> : <SiteIntervals site={site} period={period} />}
      <Text size="xs" c="dimmed">
        {s('formula')}
      </Text>
    </Stack>
  );
};
